"""A tenant inherits each LangFlow option that its role does not override, so a new option needs a decision."""

from __future__ import annotations

from langflow_ha import ROOT
from langflow_ha.controller.kit_files import read_yaml

from tests.specs.test_secrets_stay_hidden import SECRET, SPECS

SHARED = """
address after_units background_concurrency background_heartbeat_interval background_lease_ttl
background_retention_days background_timeout_seconds background_watchdog_interval bundle bundle_directory
bundle_sha256 ca_bundle ca_file cluster_addresses code_interpreters components_directory cpu_weight
database_connect_timeout database_host database_pool_timeout database_pooler_port database_port database_sslmode
default_upload_megabytes denied_addresses dependency_timeout dependent_units executable_memory extra_requirements
flows_s3_endpoint former_release graceful_timeout kb_allowed_hosts keep_releases keep_stopped listeners_enabled
lock_directory log_level logins_per_minute max_upload_megabytes mcp_allowed_packages mcp_allowed_variables
mcp_servers_locked mcp_sse_enabled no_log no_proxy_hosts node_name pool provider_credential_allowed_hosts proxy_relay proxy_url
queue_ttl rate_limit_timeout ready_timeout restart_sec run_timeout_seconds s3_endpoint s3_region shared_directory
standby_marker start_timeout start_tries state storage takes_over_pools tasks_max tenant_units trace_database
trace_endpoint trace_ids trace_sample_ratio turn_over user_id v1_timeout_seconds valkey_host valkey_port valkey_user
version webhook_backlog webhook_concurrency worker_timeout external_database
background_backlog component_cpu_seconds isolated_workers repeat_policy run_cpu_seconds run_memory_megabytes
sharing max_flow_versions webhook_max_megabytes python_tag system systemd_version uncompiled_packages
"""
UNUSED = "superuser_former_password valkey_password"
"""Secrets that a tenant's files omit: it has no Valkey, and no rotation of its superuser's password."""


def test_each_option_is_either_shared_or_the_tenants_own() -> None:
    (install,) = read_yaml(ROOT / "roles/tenant/tasks/install.yml")
    options = {name for entry in SPECS.roles["langflow"].values() for name in entry}
    shared, unused = ({f"langflow_{name}" for name in text.split()} for text in (SHARED, UNUSED))
    assert options - set(install["vars"]) == shared | unused
    assert not list(filter(SECRET.search, shared))
