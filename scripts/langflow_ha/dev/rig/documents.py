"""Documents for tests and benchmarks, written by hand so that no reader's own library makes them."""

from __future__ import annotations

import io
import random
import zipfile
import zlib
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple
from xml.sax.saxutils import escape, quoteattr

from langflow_ha.dev.rig.flows import Canvas, Json

SCAN = None
"""A page that is only a picture."""
_SCHEMAS = "http://schemas.openxmlformats.org"
_LINKS = f"{_SCHEMAS}/officeDocument/2006/relationships"
_STRICT = {
    f"{_SCHEMAS}/spreadsheetml/2006/main": "http://purl.oclc.org/ooxml/spreadsheetml/main",
    _LINKS: "http://purl.oclc.org/ooxml/officeDocument/relationships",
}
_WORDS = "valve pump order invoice delivery pressure warranty steel service contract the of and is"


def zipped(files: Mapping[str, str | bytes]) -> bytes:
    """Return a zip archive."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return buffer.getvalue()


def _stream(content: bytes, entries: str = "") -> bytes:
    packed = zlib.compress(content)
    head = f"<</Length {len(packed)}/Filter/FlateDecode{entries}>>stream\n"
    return head.encode() + packed + b"\nendstream"


def pdf(*pages: str | None, form_value: str = "") -> bytes:
    """Each word is placed by itself, as in justified text. `§` is a glyph that the font maps to NUL."""
    glyphs = (
        b"1 begincodespacerange <00> <FF> endcodespacerange 1 beginbfchar <A7> <0000> endbfchar"
    )
    font = "/Font<</F 3 0 R>>"
    objects = [
        b"<</Type/Catalog/Pages 2 0 R>>",
        b"",
        b"<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding/ToUnicode 4 0 R>>",
        _stream(b"begincmap " + glyphs + b" endcmap"),
        _stream(
            b"\x80", "/Subtype/Image/Width 1/Height 1/ColorSpace/DeviceGray/BitsPerComponent 8"
        ),
        _stream(
            f"BT /F 9 Tf 2 5 Td ({form_value}) Tj ET".encode(),
            f"/Subtype/Form/BBox[0 0 200 20]/Resources<<{font}>>",
        ),
    ]
    field = "/Annots[<</Subtype/Widget/FT/Tx/F 4/Rect[50 20 250 40]/AP<</N 6 0 R>>>>]"
    for text in pages:
        lines = (" -20 ".join(f"({w} )" for w in line.split()) for line in (text or "").split("\n"))
        shown = f"BT /F 9 Tf 12 TL 50 800 Td {' T* '.join(f'[{line}] TJ' for line in lines)} ET"
        objects.append(_stream((shown if text else "595 0 0 842 0 0 cm /I Do").encode("cp1252")))
        objects.append(
            f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents {len(objects)} 0 R"
            f"/Resources<<{font}/XObject<</I 5 0 R>>>>{field * bool(form_value)}>>".encode()
        )
    kids = " ".join(f"{number} 0 R" for number in range(8, len(objects) + 1, 2))
    objects[1] = f"<</Type/Pages/Count {len(pages)}/Kids[{kids}]>>".encode()
    file, table = bytearray(b"%PDF-1.4\n"), f"xref\n0 {len(objects) + 1}\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(file):010} 00000 n \n"
        file += b"%d 0 obj\n%b\nendobj\n" % (number, content)
    end = f"trailer<</Size {len(objects) + 1}/Root 1 0 R>>\nstartxref\n{len(file)}\n%%EOF\n"
    return bytes(file) + (table + end).encode()


def long_pdf(pages: int, seed: int = 0) -> bytes:
    """A page has 45 lines and about 3,000 characters."""
    choose, words = random.Random(seed).choices, _WORDS.split()  # noqa: S311 - sample text
    texts = ("\n".join(" ".join(choose(words, k=10)) for _ in range(45)) for _ in range(pages))
    return pdf(*(f"Page {number}\n{text}" for number, text in enumerate(texts, 1)))


def _links(*links: tuple[str, str]) -> str:
    each = (
        f'<Relationship Id="r{number}" Type="{_LINKS}/{kind}" Target="{target}"/>'
        for number, (kind, target) in enumerate(links)
    )
    return f'<Relationships xmlns="{_SCHEMAS}/package/2006/relationships">{"".join(each)}</Relationships>'


def _package(main: str, kind: str, parts: Mapping[str, str], **others: str) -> dict[str, str]:
    """`others` are the content types of further parts."""
    types = "".join(
        f'<Override PartName="/{part}" ContentType="application/vnd.openxmlformats-officedocument.{name}+xml"/>'
        for part, name in {main: f"{kind}.main", **others}.items()
    )
    return {
        "[Content_Types].xml": f'<Types xmlns="{_SCHEMAS}/package/2006/content-types">{types}</Types>',
        "_rels/.rels": _links(("officeDocument", main)),
        **parts,
    }


def word(*blocks: str | Sequence[Sequence[str]], header: str = "", padding: int = 0) -> bytes:
    """A block is a paragraph or a table. `padding` is the number of MiB of spaces after them."""

    def paragraph(text: str) -> str:
        return f"<w:p><w:r><w:t>{escape(text)}</w:t></w:r></w:p>"

    def table(rows: Sequence[Sequence[str]]) -> str:
        cells = ("".join(f"<w:tc>{paragraph(cell)}</w:tc>" for cell in row) for row in rows)
        return f"<w:tbl>{''.join(f'<w:tr>{row}</w:tr>' for row in cells)}</w:tbl>"

    names = f'xmlns:w="{_SCHEMAS}/wordprocessingml/2006/main" xmlns:r="{_LINKS}"'
    body = "".join(paragraph(b) if isinstance(b, str) else table(b) for b in blocks)
    body += '<w:sectPr><w:headerReference w:type="default" r:id="r0"/></w:sectPr>'
    parts = {
        "word/_rels/document.xml.rels": _links(("header", "header1.xml")),
        "word/header1.xml": f"<w:hdr {names}>{paragraph(header)}</w:hdr>",
    }
    others = {"word/header1.xml": "wordprocessingml.header"}
    package = _package("word/document.xml", "wordprocessingml.document", parts, **others)
    buffer = io.BytesIO(zipped(package))
    with (
        zipfile.ZipFile(buffer, "a", zipfile.ZIP_DEFLATED, compresslevel=1) as archive,
        archive.open("word/document.xml", "w") as part,
    ):
        part.write(f"<w:document {names}><w:body>{body}".encode())
        for _ in range(padding):
            part.write(b" " * 2**20)
        part.write(b"</w:body></w:document>")
    return buffer.getvalue()


def slides(*texts: str) -> bytes:
    """Each slide has one text box."""
    names = f'xmlns:p="{_SCHEMAS}/presentationml/2006/main" xmlns:a="{_SCHEMAS}/drawingml/2006/main" xmlns:r="{_LINKS}"'
    ids = "".join(f'<p:sldId id="{256 + n}" r:id="r{n}"/>' for n in range(len(texts)))
    parts = {
        f"ppt/slides/slide{number}.xml": f"<p:sld {names}><p:cSld><p:spTree><p:sp><p:txBody><a:p><a:r>"
        f"<a:t>{escape(text)}</a:t></a:r></a:p></p:txBody></p:sp></p:spTree></p:cSld></p:sld>"
        for number, text in enumerate(texts)
    }
    links = _links(*(("slide", name.removeprefix("ppt/")) for name in parts))
    parts |= {
        "ppt/presentation.xml": f"<p:presentation {names}><p:sldIdLst>{ids}</p:sldIdLst></p:presentation>",
        "ppt/_rels/presentation.xml.rels": links,
    }
    return zipped(_package("ppt/presentation.xml", "presentationml.presentation", parts))


class Shown(NamedTuple):
    """A number with a format."""

    value: float
    code: str


class Raw(NamedTuple):
    """A cell's attributes and content, as XML."""

    attributes: str
    content: str


Cell = str | float | Shown | Raw | None


def workbook(
    sheets: Mapping[str, Iterable[Sequence[Cell]]], hidden: str = "", *, strict: bool = False
) -> bytes:
    """A sheet has at most 26 columns. `hidden` names one of them."""
    codes: dict[str, int] = {}
    strings: dict[str, int] = {}

    def cell(place: str, value: Cell) -> str:
        if isinstance(value, Shown):
            value = Raw(f's="{codes.setdefault(value.code, len(codes) + 1)}"', f"<v>{value[0]}</v>")
        elif isinstance(value, str):
            value = Raw('t="s"', f"<v>{strings.setdefault(value, len(strings))}</v>")
        attributes, content = value if isinstance(value, Raw) else ("", f"<v>{value}</v>")
        return "" if value is None else f'<c r="{place}" {attributes}>{content}</c>'

    names, parts = f'xmlns="{_SCHEMAS}/spreadsheetml/2006/main" xmlns:r="{_LINKS}"', {}
    for number, rows in enumerate(sheets.values()):
        data = "".join(
            f'<row r="{r}">'
            + "".join(cell(f"{chr(65 + c)}{r}", value) for c, value in enumerate(row))
            + "</row>"
            for r, row in enumerate(rows, 1)
        )
        parts[f"xl/worksheets/sheet{number}.xml"] = (
            f"<worksheet {names}><sheetData>{data}</sheetData></worksheet>"
        )
    others = dict.fromkeys(parts, "spreadsheetml.worksheet")
    others["xl/sharedStrings.xml"] = "spreadsheetml.sharedStrings"
    links = [("worksheet", part.removeprefix("xl/")) for part in parts]
    links += [("styles", "styles.xml"), ("sharedStrings", "sharedStrings.xml")]
    listed = "".join(
        f'<sheet name={quoteattr(title)} sheetId="{n + 1}" r:id="r{n}"'
        + ' state="hidden"' * (title == hidden)
        + "/>"
        for n, title in enumerate(sheets)
    )
    formats = "".join(
        f'<numFmt numFmtId="{163 + n}" formatCode={quoteattr(code)}/>' for code, n in codes.items()
    )
    styles = "".join(f'<xf numFmtId="{n}"/>' for n in (0, *(163 + n for n in codes.values())))
    texts = "".join(f"<si><t>{escape(text)}</t></si>" for text in strings)
    parts |= {
        "xl/workbook.xml": f"<workbook {names}><sheets>{listed}</sheets></workbook>",
        "xl/_rels/workbook.xml.rels": _links(*links),
        "xl/styles.xml": f"<styleSheet {names}><numFmts>{formats}</numFmts><fonts><font/></fonts>"
        f"<fills><fill><patternFill/></fill></fills><borders><border/></borders><cellXfs>{styles}</cellXfs></styleSheet>",
        "xl/sharedStrings.xml": f"<sst {names}>{texts}</sst>",
    }
    package = _package("xl/workbook.xml", "spreadsheetml.sheet", parts, **others)
    for usual, other in _STRICT.items() if strict else ():
        package = {name: text.replace(usual, other) for name, text in package.items()}
    return zipped(package)


def orders(count: int, seed: int = 0) -> bytes:
    """A workbook with eight columns, two of which have a format."""
    chance, words = random.Random(seed), _WORDS.split()  # noqa: S311 - sample values
    rows: list[Sequence[Cell]] = [
        ["id", "date", "customer", "postcode", "item", "units", "price", "weight"]
    ]
    rows += (
        (
            number,
            Shown(45_000 + number % 730, "yyyy-mm-dd"),
            f"Customer {chance.randrange(5000)}",
            f"{chance.randrange(100_000):05}",
            chance.choice(words),
            chance.randrange(100),
            Shown(chance.randrange(100_000) / 100, "#,##0.00"),
            chance.randrange(1000) / 10,
        )
        for number in range(count)
    )
    return workbook({"Orders": rows})


def read_file(
    canvas: Canvas, paths: Sequence[str], *, table: bool = False, **values: object
) -> Json:
    """Add Read File with some uploads, and with Structured Content instead of Raw Content for a `table`."""
    node = canvas.add("File", **values)
    component = node["data"]["node"]
    component["template"]["path"]["file_path"] = list(paths)
    if table:
        output = {"name": "dataframe", "method": "load_files_structured", "types": ["Table"]}
        component["outputs"][0] |= output | {"selected": "Table"}
    return node
