"""Replace LangFlow's readers of documents with the kit's. See docs/documents.md."""

from functools import partial

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.documents import flows, knowledge

READ_FILE = "lfx.components.files_and_knowledge.file:FileComponent"
DIRECTORY = "lfx.components.files_and_knowledge.directory:DirectoryComponent"
STORAGES = {"s3": "S3StorageService", "local": "LocalStorageService"}

_patch = partial(
    Patch,
    kind="convenience",
    reason="The model would get only part of a document, or other values, and parsing would stop the worker.",
)
PATCHES = [
    _patch(
        target="lfx.base.data.utils",
        wraps={
            "parse_text_file_to_data": flows.parse,
            "parse_text_file_to_data_async": flows.parse_async,
            "parallel_load_data": flows.parse_several,
            "extract_text_from_bytes": knowledge.extract,
        },
        apply=flows.add_types,
        needs=(
            "Data",
            "TEXT_FILE_TYPES",
            "read_file_bytes",
            # A lock from an earlier kit lacks the reader's libraries.
            "clevercsv:Detector",
        ),
    ),
    _patch(
        target="lfx.base.data.utils",
        wraps={"aparse_text_file_to_data": flows.parse_async},
        needs=(
            "aparse_text_file_to_data(encoding)",
            "lfx.base.data.base_file:BaseFileComponent.aload_files_structured_helper(file_path)",
        ),
        since="1.13",
    ),
    _patch(target="lfx.utils.schemas", apply=flows.add_chat_types, needs=("TEXT_FILE_TYPES",)),
    _patch(
        target="lfx.base.data.base_file",
        wraps={"BaseFileComponent.rollup_data": flows.collect},
        apply=flows.read_tables,
        needs=(
            "BaseFileComponent.load_files_structured_helper(file_path)",
            "BaseFileComponent.SUPPORTED_BUNDLE_EXTENSIONS",
        ),
    ),
    _patch(
        target="lfx.custom.custom_component.component",
        wraps={"Component.__init_subclass__": flows.wrap_component},
        needs=(
            f"{READ_FILE}.DOCLING_ONLY_EXTENSIONS",
            f"{READ_FILE}.VALID_EXTENSIONS",
            f"{READ_FILE}.process_files(file_list)",
            f"{READ_FILE}._is_docling_compatible",
            f"{READ_FILE}.{flows.DOCLING}",
            f"{DIRECTORY}.load_directory",
            f"{DIRECTORY}.as_dataframe",
        ),
    ),
    _patch(
        target="lfx.schema.message",
        wraps={
            "Message.create": flows.prepare_attachments,
            "Message.get_file_content_dicts": flows.mark_attachments,
        },
        needs=('"File \'"',),
    ),
    _patch(
        target="langflow.api.utils.kb_helpers",
        wraps={
            "KBIngestionHelper.perform_ingestion": knowledge.ingest,
            "chunk_text_for_ingestion": knowledge.split,
        },
        needs=(
            "chunk_text_for_ingestion(chunk_size, chunk_overlap, separator)",
            '"files_processed"',
            "lfx.base.knowledge_bases.ingestion_sources:FileUploadSource",
        ),
    ),
    _patch(target="langflow.api.v1.knowledge_bases", wraps={"preview_chunks": knowledge.preview}),
    *(
        _patch(
            target=f"langflow.services.storage.{module}",
            wraps={f"{name}.{method}": wrapper},
            since=since,
        )
        for module, name in STORAGES.items()
        for method, wrapper, since in (
            ("delete_file", flows.forget_file, ""),
            ("delete_namespace", flows.forget_folder, "1.13"),
        )
    ),
]
