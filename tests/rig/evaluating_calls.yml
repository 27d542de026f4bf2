---
# The places that test_evaluating_calls.py finds, by the reason why each is safe.
plain_templates changes the component's code:
  - lfx/components/llm_operations/llm_conditional_router.py format
  - lfx/components/processing/parse_dataframe.py format
  - lfx/components/processing/parser.py format
  - lfx/components/processing/parser.py format_map
plain_templates wraps the function, or LangChain's formatter:
  - langflow/helpers/data.py format
  - langflow/helpers/data.py format_map
  - lfx/helpers/data.py format_map
  - lfx/schema/message.py format
confined_jq covers jq.compile:
  - lfx/components/processing/data_operations.py jq
  - lfx/components/processing/operations.py jq
  - lfx/components/processing/parse_json_data.py jq
only for those who may run code:
  - lfx/components/llm_operations/lambda_filter.py eval
  - lfx/custom/validate.py exec
  - lfx_datastax/components/datastax/dotenv.py load_dotenv
the user's text is quoted, or reads only the user's data:
  - langflow/helpers/flow.py exec
  - lfx/template/utils.py jsonquery
  - lfx_google/components/google/google_bq_sql_executor.py query
the name has a fixed prefix, or is one of a module of search strategies:
  - lfx/components/langchain_utilities/langchain_hub.py getattr
  - lfx/components/processing/dynamic_create_data.py getattr
  - lfx_datastax/components/datastax/graph_rag.py getattr
not a user's text:
  - langflow/__main__.py load_dotenv
  - langflow/langflow_launcher.py load_dotenv
  - langflow/services/cache/service.py dill
  - lfx/components/__init__.py getattr
  - lfx/components/data_source/url.py getattr
  - lfx/components/data_source/web_search.py getattr
  - lfx/components/files_and_knowledge/file.py getattr
  - lfx/components/flow_controls/human_input.py getattr
  - lfx/components/helpers/__init__.py getattr
  - lfx/components/knowledge_bases/__init__.py getattr
  - lfx/components/llm_operations/guardrails_v2.py getattr
  - lfx/components/logic/__init__.py getattr
  - lfx/components/models/__init__.py getattr
  - lfx/components/models_and_agents/agent.py getattr
  - lfx/components/tools/yahoo_finance.py getattr
  - lfx/custom/custom_component/base_component.py attrgetter
  - lfx/memory/stubs.py query
  - lfx_datastax/components/datastax/astradb_vectorstore.py getattr
  - lfx_ibm/components/ibm/db2vs.py getattr
