"""Store an upload to a knowledge base in one transaction, so that neither a crash nor a cancellation leaves part of it.

LangFlow embeds and commits 200 chunks at a time. Here the embedded chunks wait in memory, and no transaction is open
while the model works.
"""

import json
import uuid
from collections.abc import AsyncIterator
from contextvars import ContextVar
from importlib import import_module
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.documents.knowledge import StandIn, source_of

HELPERS = "langflow.api.utils.kb_helpers"
BACKENDS = "lfx.base.knowledge_bases.backends"
WAITING_CHUNKS = 5_000
"""A larger upload is stored in several transactions, each with whole documents."""
ROWS = 100
"""In one statement, which is prepared on the event loop."""
MAX_ROWS = 16_000
"""LangFlow 1.12 writes one statement, in which PostgreSQL allows no more."""
INSERT = """
INSERT INTO "{table}" (id, document, cmetadata, embedding)
SELECT id, document, CAST(metadata AS jsonb), CAST(embedding AS vector)
FROM unnest(CAST(:ids AS text[]), CAST(:contents AS text[]), CAST(:metadatas AS text[]), CAST(:vectors AS text[]))
  AS new (id, document, metadata, embedding)
ON CONFLICT (id) DO UPDATE SET (document, cmetadata, embedding) = (excluded.document, excluded.cmetadata, excluded.embedding)
"""


class Upload:
    """The chunks of one ingestion that are not stored yet."""

    def __init__(self, job: uuid.UUID, jobs: Any) -> None:
        self._job, self._jobs = job, jobs
        self._backend: Any = None
        self.embeddings: Any = None
        self._waiting: list[Any] = []

    def holding(self, backend: Any) -> StandIn:
        """Return a backend that only embeds."""
        self._backend = backend
        return StandIn(backend, add_documents=self._hold)

    async def _hold(self, documents: list[Any]) -> None:
        # With IDs, a write can be repeated after a commit whose answer was lost.
        for document in documents:
            document.id = document.id or str(uuid.uuid4())
        if not hasattr(self._backend, "add_embedded_documents"):
            self._waiting += documents
            return
        texts = [document.page_content for document in documents]
        vectors = await self.embeddings.aembed_documents(texts)
        embedded = import_module("lfx.base.knowledge_bases.backends.base").IngestedDocument
        compact = import_module("numpy").float32
        self._waiting += [
            embedded(each.page_content, each.metadata, compact(vector), id=each.id)
            for each, vector in zip(documents, vectors, strict=True)
        ]

    async def _store(self, _: object) -> None:
        if hasattr(self._backend, "add_embedded_documents"):
            await self._backend.add_embedded_documents(self._waiting)
            return
        for start in range(0, len(self._waiting), MAX_ROWS):
            await self._backend.add_documents(self._waiting[start : start + MAX_ROWS])

    async def commit(self, at_least: int = 1) -> None:
        """As one batch of LangFlow's, it is repeated after an error, and left out after a cancellation."""
        if len(self._waiting) < at_least:
            return
        helpers = import_module(HELPERS)
        if not await helpers.KBIngestionHelper.write_documents_to_backend(
            documents=[None],
            backend=StandIn(None, add_documents=self._store, backend_type=None),
            task_job_id=self._job,
            job_service=self._jobs,
        ):
            raise helpers.IngestionCancelledError
        self._waiting = []


_upload: ContextVar[Upload | None] = ContextVar("upload", default=None)


async def ingest(
    call: Call,
    source: Any,
    current_user: Any,
    files_data: Any,
    source_name: str,
    per_file_metadata: Any,
    task_job_id: uuid.UUID,
    job_service: Any,
) -> Any:
    """LangFlow asks for the next file when it has written one, and counts the chunks after the last."""
    source = source_of(source, current_user, files_data, source_name, per_file_metadata)
    upload = Upload(task_job_id, job_service)

    async def list_items() -> AsyncIterator[Any]:
        async for item in source.list_items():
            yield item
            await upload.commit(WAITING_CHUNKS)
        await upload.commit()

    token = _upload.set(upload)
    try:
        return await call(source=StandIn(source, list_items=list_items))
    finally:
        _upload.reset(token)


async def note_embeddings(call: Call) -> Any:
    """The backend does not hand out its model."""
    embeddings = await call()
    if upload := _upload.get():
        upload.embeddings = embeddings
    return embeddings


async def write(call: Call, backend: Any, task_job_id: uuid.UUID, job_service: Any) -> int:
    """LangFlow looks for a cancellation only before each batch. A short count makes it delete the job's chunks."""
    upload = _upload.get()
    if upload and backend.backend_type == "postgres":
        backend = upload.holding(backend)
    written: int = await call(backend=backend)
    helper = import_module(HELPERS).KBIngestionHelper
    return 0 if await helper.is_job_cancelled(job_service, task_job_id) else written


async def insert(
    call: Call,
    self: Any,
    ids: list[str],
    contents: list[str],
    metadatas: list[Any],
    vectors: list[Any],
) -> None:
    """One statement for all rows would stop the event loop, and fail above 16,383 of them."""
    if len(ids) <= ROWS:
        await call()
        return
    await self._ensure_embedding_table(len(vectors[0]))
    statement = import_module("sqlalchemy").text(INSERT.format(table=self.table_name))
    async with self._ensure_async_engine().begin() as connection:
        for rows in (slice(start, start + ROWS) for start in range(0, len(ids), ROWS)):
            values = {
                "ids": ids[rows],
                "contents": contents[rows],
                "metadatas": list(map(json.dumps, metadatas[rows])),
                "vectors": [json.dumps(list(map(float, vector))) for vector in vectors[rows]],
            }
            await connection.execute(statement, values)


REASON = "An upload that is cancelled, or whose process dies, would leave part of a document in the knowledge base."
PATCHES = [
    Patch(
        target=HELPERS,
        wraps={
            "KBIngestionHelper.perform_ingestion": ingest,
            "KBIngestionHelper.build_embeddings": note_embeddings,
            "KBIngestionHelper.write_documents_to_backend": write,
        },
        needs=(
            "KBIngestionHelper.is_job_cancelled(job_service, job_id)",
            "KBIngestionHelper.write_documents_to_backend(documents)",
            "IngestionCancelledError",
            "lfx.base.knowledge_bases.ingestion_sources:FileUploadSource",
            f"{BACKENDS}.postgres:PostgresBackend.backend_type",
        ),
        kind="correctness",
        reason=REASON,
    ),
    Patch(
        target=f"{BACKENDS}.postgres",
        wraps={"PostgresBackend._upsert_rows": insert},
        needs=(
            "PostgresBackend._ensure_embedding_table(dim)",
            "PostgresBackend._ensure_async_engine",
            "PostgresBackend.table_name",
            '"cmetadata"',
            f"{BACKENDS}.base:IngestedDocument.id",
            f"{BACKENDS}.base:BaseVectorStoreBackend.add_embedded_documents",
        ),
        kind="correctness",
        reason=REASON,
        since="1.13",
    ),
]
