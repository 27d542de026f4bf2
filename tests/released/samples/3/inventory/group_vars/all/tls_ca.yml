---
# Public certificate of the site's own CA, made by `langflow-ha secrets init`.
# Its key is secret_tls_ca_key in the vault; the two belong together.
tls_ca_certificate: |
  -----BEGIN CERTIFICATE-----
  MIIBsDCCAVWgAwIBAgIUVgWqggAWusuwYDRGFqWR2EzdaL0wCgYIKoZIzj0EAwIw
  NDEUMBIGA1UECgwLTGFuZ0Zsb3cgSEExHDAaBgNVBAMME2xhbmdmbG93IGNsdXN0
  ZXIgQ0EwHhcNMjcwMTA4MjAzNjQxWhcNMzcwMTA4MjEzNjQxWjA0MRQwEgYDVQQK
  DAtMYW5nRmxvdyBIQTEcMBoGA1UEAwwTbGFuZ2Zsb3cgY2x1c3RlciBDQTBZMBMG
  ByqGSM49AgEGCCqGSM49AwEHA0IABJ84ERjgZ/QY6+AVgjDXK1bypaKExD7tinm8
  e+Y2n99ZS/pv3c70EaxuNE58ci2khKzGn4R0oWSZNV8jGk129WKjRTBDMBIGA1Ud
  EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMB0GA1UdDgQWBBR05X0Ryehu
  0nZLs2OfWqHeaBFOaTAKBggqhkjOPQQDAgNJADBGAiEAhDTrWuByYvulhaA8Ri1M
  yJ5C6nMtSmKFSdu2NjBfLCYCIQC6sRY3RDOg4//Qpv7sX6IApRUr2fEPcSmAfaTf
  Lyzt5A==
  -----END CERTIFICATE-----
