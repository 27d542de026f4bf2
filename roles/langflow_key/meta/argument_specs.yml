---
argument_specs:
  main:
    short_description: Detect which key encrypts LangFlow's database, and whether the key can be changed
    description:
      - Changes nothing, and LangFlow may keep running. It runs on the first host of the play.
    options: &options
      langflow_key_secret_key:
        description: The new LangFlow secret key.
        type: str
        required: true
        no_log: true
      langflow_key_former_secret_key:
        description: The previous secret key. Empty means that there is nothing to change.
        type: str
        default: ""
        no_log: true
      langflow_key_script:
        description: >-
          Controller path of C(scripts/migrate_secret_key.py), taken from LangFlow's repository at the tag of the running version.
        type: str
        default: ""
  change:
    short_description: Re-encrypt with the new key while LangFlow is stopped on all nodes
    options: *options
  runs:
    short_description: Re-encrypt the queued, suspended and lost runs once the database has the new key
    options: *options
  prove:
    short_description: Fail if the key did not change or does not decrypt LangFlow's stored data
    options: *options
