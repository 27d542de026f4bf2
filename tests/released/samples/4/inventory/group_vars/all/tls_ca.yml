---
# Public certificate of the site's own CA, made by `langflow-ha secrets init`.
# Its key is secret_tls_ca_key in the vault; the two belong together.
tls_ca_certificate: |
  -----BEGIN CERTIFICATE-----
  MIIBrjCCAVWgAwIBAgIUDj0lsR5/qYnqglmSEIw6SHBIUTUwCgYIKoZIzj0EAwIw
  NDEUMBIGA1UECgwLTGFuZ0Zsb3cgSEExHDAaBgNVBAMME2xhbmdmbG93IGNsdXN0
  ZXIgQ0EwHhcNMjcwMTA4MjAzNzI4WhcNMzcwMTA4MjEzNzI4WjA0MRQwEgYDVQQK
  DAtMYW5nRmxvdyBIQTEcMBoGA1UEAwwTbGFuZ2Zsb3cgY2x1c3RlciBDQTBZMBMG
  ByqGSM49AgEGCCqGSM49AwEHA0IABFn1N4jdksJfHQHoL1pAJeNjg0QzNuBDkPlJ
  P0Jx9t3vceHQ5BlMXAvg8pffS02mWcfbAUX8DJVcisgpTVrH4HejRTBDMBIGA1Ud
  EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMB0GA1UdDgQWBBSueK9jmiys
  J6JRe+VOSvRPfV84EjAKBggqhkjOPQQDAgNHADBEAiBjfy0d4pLqYjO0tEGytSTh
  EVeXv9gW6iT1F8St8I+n1gIgFL8HP7YBFxbPwyrCELeHx6Bwmq25ZZNH1YAr9Lj/
  KME=
  -----END CERTIFICATE-----
