---
# Public certificate of the site's own CA, made by `langflow-ha secrets init`.
# Its key is secret_tls_ca_key in the vault; the two belong together.
tls_ca_certificate: |
  -----BEGIN CERTIFICATE-----
  MIIBrjCCAVWgAwIBAgIUKWh/2J2cE3QHxevvKhlceC3lbYQwCgYIKoZIzj0EAwIw
  NDEUMBIGA1UECgwLTGFuZ0Zsb3cgSEExHDAaBgNVBAMME2xhbmdmbG93IGNsdXN0
  ZXIgQ0EwHhcNMjcwMTA4MjAzNTI4WhcNMzcwMTA4MjEzNTI4WjA0MRQwEgYDVQQK
  DAtMYW5nRmxvdyBIQTEcMBoGA1UEAwwTbGFuZ2Zsb3cgY2x1c3RlciBDQTBZMBMG
  ByqGSM49AgEGCCqGSM49AwEHA0IABK4Pkast/KrhGcc+7e7R434E0439HlDAANWb
  ZUgipPj55c0hhCyiRQrgrppnDRxAyo84IrOPEnfXz0SOMizAOrijRTBDMBIGA1Ud
  EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMB0GA1UdDgQWBBScvlAyt4GS
  TiFKVHCW2LumwrdQhzAKBggqhkjOPQQDAgNHADBEAiA8CrUnAv0k+J1IGR8Lh2Oj
  wvZbAMQYZsGHnvps1HXDfgIgQbFqCaXRjLbEQXSaltM45HgW5s8cxeqa9ys8v6ZV
  8cU=
  -----END CERTIFICATE-----
