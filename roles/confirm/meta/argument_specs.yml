---
argument_specs:
  main:
    short_description: Requires the site name as confirmation of an operation
    options:
      confirm_site:
        description: Name of the site, which the operator must give.
        type: str
        required: true
      confirm_question:
        description: What the operation will do. The calling role sets it.
        type: str
        required: true
      confirm_variable:
        description: Name of the calling role's variable that replaces the prompt, such as `upgrade_yes`.
        type: str
        required: true
