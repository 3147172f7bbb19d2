"""Steps of imports, and workbooks to import."""

import io
import zipfile
from xml.sax.saxutils import escape

from harness.advertising import send_file, wait_for_job

XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
OFFICE = "http://schemas.openxmlformats.org"
MAIN = f'xmlns="{OFFICE}/spreadsheetml/2006/main"'
RELATION = f"{OFFICE}/officeDocument/2006/relationships"


def run_import(seller, file, *more):
    """Returns the completed job, and the details of its errors by line."""
    job = wait_for_job(seller, send_file(seller, file, *more).expect(201))
    return job, {one["line"]: one["detail"] for one in seller.api.get_all(job["errors_url"])}


def notes_of(seller, job, part="kind"):
    return [(one["line"], one[part]) for one in seller.api.get_all(f"/v1/jobs/{job['id']}/notes")]


def preview(seller, file, query=""):
    body = file if isinstance(file, bytes) else file.encode()
    return seller.api.post(f"/v1/imports/preview{query}", body,
                           headers={"Content-Type": "text/csv"})


def listings(seller):
    return seller.api.get_all("/v1/me/listings")


def by_title(seller, *members):
    """Returns these members of each listing; of a price, its amount."""
    return {one["title"]: tuple(one[name]["amount"] if name == "price" else one[name]
                                for name in members) for one in listings(seller)}


def cell_xml(value, place):
    """A pair is the attributes and the content of the cell as XML."""
    if isinstance(value, str):
        value = 't="inlineStr"', f'<is><t xml:space="preserve">{escape(value)}</t></is>'
    elif not isinstance(value, tuple):
        value = "", f"<v>{value!r}</v>"
    return f'<c r="{place}" {value[0]}>{value[1]}</c>'


def sheet_xml(rows):
    def row_xml(number, row):
        cells = (cell_xml(value, f"{chr(ord('A') + at)}{number}")
                 for at, value in enumerate(row) if value is not None)
        return f'<row r="{number}">{"".join(cells)}</row>'

    data = rows if isinstance(rows, str) else "".join(row_xml(*one) for one in enumerate(rows, 1))
    return f"<worksheet {MAIN}><sheetData>{data}</sheetData></worksheet>"


def workbook(sheets, hidden=(), parts=None):
    """Returns an .xlsx file. A sheet is a list of rows, or their XML. The style 1 is a date."""
    def relations(*pairs):
        return (f'<Relationships xmlns="{OFFICE}/package/2006/relationships">'
                + "".join(f'<Relationship Id="r{at}" Type="{RELATION}/{kind}" Target="{target}"/>'
                          for at, (kind, target) in enumerate(pairs)) + "</Relationships>")

    names = "".join(f'<sheet name="{name}" sheetId="{at + 1}" r:id="r{at}" '
                    f'state="{"hidden" if name in hidden else "visible"}"/>'
                    for at, name in enumerate(sheets))
    paths = [f"worksheets/sheet{at + 1}.xml" for at in range(len(sheets))]
    files = {
        "_rels/.rels": relations(("officeDocument", "xl/workbook.xml")),
        "xl/workbook.xml": f'<workbook {MAIN} xmlns:r="{RELATION}"><sheets>{names}</sheets>'
                           "</workbook>",
        "xl/_rels/workbook.xml.rels": relations(*(("worksheet", path) for path in paths),
                                                ("styles", "styles.xml")),
        "xl/styles.xml": f'<styleSheet {MAIN}><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/>'
                         "</cellXfs></styleSheet>",
    } | {f"xl/{path}": sheet_xml(rows) for path, rows in zip(paths, sheets.values(), strict=True)}
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for path, content in (files | (parts or {})).items():
            archive.writestr(path, content)
    return out.getvalue()
