"""What the reader gives for each format, and what it refuses."""

import io
import tarfile
from datetime import datetime, timedelta

import pytest
import xlwt
from langflow_ha.dev.rig.documents import SCAN, Raw, Shown, pdf, slides, word, workbook, zipped
from langflow_ha.inside.documents import formats, model
from langflow_ha.inside.documents.model import Request, UnreadableError

FORMULA = Raw("", "<f>1+1</f>")


def text(content, kind, encoding=None):
    return "\n\n".join(formats.read(content, Request(kind, encoding=encoding)))


def table(content, kind="csv"):
    content = content.encode() if isinstance(content, str) else content
    return formats.read(content, Request(kind, table=True))


def test_a_word_file_gives_its_header_and_its_tables_in_order():
    prices = [["Item", "Price"], ["Valve_2*", "1,50 €"]]
    assert text(word("Before", prices, "After", header="Acme"), "docx") == (
        "Header: Acme\n\nBefore\n\n| Item | Price |\n| Valve_2* | 1,50 € |\n\nAfter"
    )


def test_slides_give_their_text():
    assert text(slides("One", "報告"), "pptx") == "One\n\n報告"


def test_a_pdf_gives_its_form_values_and_marks_a_scanned_page():
    first, scan, last = text(pdf("Name:", SCAN, "Grüße"), "pdf").split("\n\n")
    assert (first, last) == ("Name:", "Grüße")
    assert scan == "[Page 2 is a picture, which was not read.]"
    assert text(pdf("Name:", form_value="Ann"), "pdf").split() == ["Name:", "Ann"]


def test_an_unmapped_glyph_is_marked():
    mark = "[Page 1 has characters that its font gives no text for.]"
    assert text(pdf("see § 5"), "pdf") == f"see  5\n\n{mark}"


@pytest.mark.parametrize(
    ("value", "code", "shown"),
    [
        (1234.565, '#,##0.00\\ "€"', "1,234.57 €"),
        (-5, "#,##0;[Red](#,##0)", "(5)"),
        (-5, "0.0;[Red]0.0", "-5.0"),
        (5, '_-* #,##0.00\\ [$€-407]_-;\\-* #,##0.00;_-* "-"??', "5.00 €"),
        (0.125, '0.0#" %"', "0.13 %"),
        (1234567, '0.0,,"M"', "1234567"),
        (0.5, "# ?/?", "0.5"),
        (45322, "dd.mm.yyyy", "2024-01-31"),
        (45322.5, "m/d/yy h:mm", "2024-01-31 12:00"),
        (0.3785, "h:mm:ss", "9:05:02"),
    ],
)
def test_a_number_has_its_format_or_its_plain_value(value, code, shown):
    assert text(workbook({"A": [[Shown(value, code)]]}), "xlsx")[5:].strip('"') == shown


@pytest.mark.parametrize("strict", [False, True])
def test_cells_are_as_the_sheet_shows_them(strict):
    row = [Shown(0.9, "0%"), Shown(1.5625, "[h]:mm"), "01067", "NA", Shown(1067, "00000"), 12, 0.1]
    special = [FORMULA, Raw("", "<f>1+1</f><v>2</v>"), Raw('t="e"', "<f>1/0</f><v>#DIV/0!</v>")]
    book = workbook({"Hours": [row, [], special], "Old": [["x"]]}, hidden="Old", strict=strict)
    assert text(book, "xlsx") == (
        "## Hours\n90%,37:30,01067,NA,01067,12,0.1\n[formula without a saved value],2,#DIV/0!,,,,"
        "\n\n## Old (hidden)\nx"
    )


def test_the_cells_of_an_xls_file_are_too():
    book, file = xlwt.Workbook(), io.BytesIO()
    sheet = book.add_sheet("Hours")
    for column, (value, code) in enumerate([(0.9, "0%"), (1.5625, "[h]:mm"), ("Köln", "General")]):
        sheet.write(0, column, value, xlwt.easyxf(num_format_str=code))
    book.save(file)
    assert text(file.getvalue(), "xls") == "## Hours\n90%,37:30,Köln"


def test_a_workbooks_table_keeps_text_and_numbers_apart():
    rows = [
        ["Report"],
        ["code", "country", "zip", "share", "day", "hours", "units"],
        ["01067", "NA", Shown(1067, "00000"), Shown(0.9, "0%"), Shown(45322, "d.m.yy"), Shown(1.5, "[h]:mm"), 3],
    ]  # fmt: skip
    found = table(workbook({"Old": [["x"]], "Sales": rows}, hidden="Old"), "xlsx")
    values = ["01067", "NA", "01067", 0.9, datetime(2024, 1, 31), timedelta(hours=36), 3]
    assert found["columns"] == {name: [value] for name, value in zip(rows[1], values, strict=True)}
    assert found["notes"] == [
        "Above the table: Report",
        "Only Raw Content has the other sheets: Old",
    ]


@pytest.mark.parametrize(
    ("content", "columns"),
    [
        ("item;price\nValve;1,50\n", {"item": ["Valve"], "price": [1.5]}),
        ("zip,land,n\n01067,NA,1\n20095,,2\n", {"zip": ["01067", "20095"], "land": ["NA", None], "n": [1, 2]}),
        ("a,b\n1,NA\nNA,NA\n", {"a": [1, None], "b": ["NA", "NA"]}),
        ("a;b\n1.234;1,234\n", {"a": ["1.234"], "b": ["1,234"]}),
        ("a,b\n1.234,1234567890123456789\n", {"a": [1.234], "b": ["1234567890123456789"]}),
        ("price\n1,50\n2,75\n", {"price": [1.5, 2.75]}),
        ("name\nAnn Lee\nBo\n", {"name": ["Ann Lee", "Bo"]}),
        ("sep=;\na;b\nx;y\n;\n", {"a": ["x"], "b": ["y"]}),
        ('a\t a \t\n"x\ny"\tTRUE\tz\n', {"a": ["x\ny"], "a.1": [True], "Unnamed: 2": ["z"]}),
        (",value\n0,7\n", {"Unnamed: 0": [0], "value": [7]}),
        ("Größe;Preis\r\nKöln;5 €\r\n".encode("cp1252"), {"Größe": ["Köln"], "Preis": ["5 €"]}),
    ],
)  # fmt: skip
def test_a_csv_file_gives_its_values(content, columns):
    assert repr(table(content)["columns"]) == repr(columns)


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        ("item,price\nPump,2\nValve,1,50\n", "begins with 'Valve' has 3 cells"),
        ('item,price\n"Valve,1\nPump,2\n', "a quote in line 2"),
    ],
)
def test_a_csv_file_whose_columns_are_unclear_is_refused(content, cause):
    with pytest.raises(UnreadableError, match=cause):
        table(content)


@pytest.mark.parametrize("encoding", ["cp1252", "utf-8", "utf-8-sig", "utf-16"])
def test_text_is_decoded(encoding):
    assert text("Gebühr … 5 €\r\n".encode(encoding), "txt") == "Gebühr … 5 €\n"


def test_a_late_accent_and_a_chosen_encoding_count():
    assert text(("a\n" * 200_000 + "Köln").encode(), "csv").endswith("Köln")
    assert text("£5".encode("cp437"), "txt", "cp437") == "£5"


def test_an_archive_gives_each_file_or_a_mark():
    inner = io.BytesIO()
    with tarfile.open(fileobj=inner, mode="w:gz") as tar:
        entry = tarfile.TarInfo("b.txt")
        entry.size = 3
        tar.addfile(entry, io.BytesIO(b"two"))
    files = {"a.PDF": pdf("one"), "in.tgz": inner.getvalue(), "c.pdf": pdf(SCAN), "__MACOSX/x": "x"}
    one, two, scan = formats.read(zipped(files), Request("zip"))
    assert (one, two) == ("# a.PDF\n\none", "# in.tgz\n\n# b.txt\n\ntwo")
    assert scan.startswith("[c.pdf cannot be read: it has only pictures")


@pytest.mark.parametrize(
    ("content", "kind", "cause"),
    [
        (b"", "pdf", "it is empty"),
        (b" \n", "txt", "it is empty"),
        (word(""), "docx", "it is empty"),
        (pdf(SCAN), "pdf", "only pictures. Scans need OCR"),
        (workbook({"A": [[FORMULA]]}), "xlsx", "formulas have no saved values"),
        (workbook({"A": [[1]]})[:300], "xlsx", "damaged"),
        (b"<html>", "pdf", "not of the type that its name says"),
        (b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "txt", "not text"),
        (zipped({"a.txt": ""}), "zip", r"no file with text. \[a.txt cannot be read: it is empty"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_file_without_text_is_refused_with_the_cause(content, kind, cause):
    with pytest.raises(UnreadableError, match=cause):
        text(content, kind)


@pytest.mark.parametrize(
    ("unit", "limit", "content", "kind"),
    [
        ("pages", 3, zipped({"a.pdf": pdf("a", "b"), "b.pdf": pdf("c", "d")}), "zip"),
        ("cells", 5, workbook({"A": [[1], [None, None, 2]]}), "xlsx"),
        ("bytes when unpacked", 2**20, word("a", padding=1), "docx"),
        ("bytes when unpacked", 2**20, zipped({"a.docx": word("a", padding=1), "b.txt": "b"}), "zip"),
        ("files", 1, zipped({"a.txt": "a", "b.txt": "b"}), "zip"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)  # fmt: skip
def test_a_refusal_names_the_limit(monkeypatch, unit, limit, content, kind):
    assert text(content, kind)
    monkeypatch.setitem(model.LIMITS, unit, limit)
    with pytest.raises(UnreadableError, match=f"exceeds the limit of {limit:,} {unit}"):
        text(content, kind)
