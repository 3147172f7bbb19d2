//! Finds the number format of each cell. calamine only says whether it is that of a date.

use std::collections::HashMap;
use std::io::{BufReader, Cursor};

use quick_xml::events::Event;
use quick_xml::{Reader, XmlVersion};
use zip::ZipArchive;

use super::number_format::NumberFormat;
use super::{damaged, Outcome};

type Archive<'a> = ZipArchive<Cursor<&'a [u8]>>;

/// The formats that a file need not spell out, without the currency of the reader's computer.
const BUILT_IN_FORMATS: [(&str, &[u32]); 4] = [
    ("0", &[1, 3, 5, 6, 37, 38, 41, 42]),
    ("0.00", &[2, 4, 7, 8, 39, 40, 43, 44]),
    ("0%", &[9]),
    ("0.00%", &[10]),
];

/// Passes the attributes `keys` of each element `name` below `parent`. A missing one is empty.
fn for_each_element<const N: usize>(
    archive: &mut Archive,
    path: &str,
    (parent, name): (&str, &str),
    keys: [&str; N],
    mut visit: impl FnMut([String; N]),
) -> Result<(), Outcome> {
    let path = archive.file_names().flatten().find(|one| one.eq_ignore_ascii_case(path));
    let Some(path) = path.map(String::from) else { return Ok(()) };
    let mut xml = Reader::from_reader(BufReader::new(archive.by_name(&path).map_err(damaged)?));
    xml.config_mut().check_end_names = false;
    xml.config_mut().expand_empty_elements = true;
    let (mut buffer, mut is_inside) = (Vec::new(), false);
    loop {
        buffer.clear();
        match xml.read_event_into(&mut buffer).map_err(damaged)? {
            Event::Start(tag) if is_inside && tag.local_name().as_ref() == name => {
                let value_of = |key: &str| {
                    let mut all = tag.attributes();
                    let mut valid = all.with_checks(false).map_while(Result::ok);
                    let found = valid.find(|one| one.key.local_name().as_ref() == key)?;
                    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
                };
                visit(keys.map(|key| value_of(key).unwrap_or_default()));
            }
            Event::Start(tag) => is_inside |= tag.local_name().as_ref() == parent,
            Event::End(tag) if tag.local_name().as_ref() == parent => return Ok(()),
            Event::Eof => return Ok(()),
            _ => {}
        }
    }
}

/// Returns the second of two attributes by the first.
fn read_pairs(
    archive: &mut Archive,
    path: &str,
    element: (&str, &str),
    keys: [&str; 2],
) -> Result<HashMap<String, String>, Outcome> {
    let mut pairs = HashMap::new();
    for_each_element(archive, path, element, keys, |[key, value]| _ = pairs.insert(key, value))?;
    Ok(pairs)
}

pub struct Styles<'a> {
    archive: Archive<'a>,
    formats: HashMap<u32, NumberFormat>,
    format_of_style: Vec<u32>,
    relation_of_sheet: HashMap<String, String>,
    path_of_relation: HashMap<String, String>,
}

impl<'a> Styles<'a> {
    pub fn read(file: &'a [u8]) -> Result<Self, Outcome> {
        const STYLES: &str = "xl/styles.xml";
        const RELATIONS: &str = "xl/_rels/workbook.xml.rels";
        let mut archive = ZipArchive::new(Cursor::new(file)).map_err(damaged)?;
        let mut format_of_style = Vec::new();
        for_each_element(&mut archive, STYLES, ("cellXfs", "xf"), ["numFmtId"], |[id]| {
            format_of_style.push(id.parse().unwrap_or(0));
        })?;
        let mut pairs = |path, element, keys| read_pairs(&mut archive, path, element, keys);
        let own = pairs(STYLES, ("numFmts", "numFmt"), ["numFmtId", "formatCode"])?;
        let formats = BUILT_IN_FORMATS
            .iter()
            .flat_map(|&(code, ids)| ids.iter().map(move |&id| (id, code)))
            .chain(
                own.iter().filter_map(|(id, code)| Some((id.parse::<u32>().ok()?, code.as_str()))),
            )
            .filter_map(|(id, code)| Some((id, NumberFormat::parse(code)?)))
            .collect();
        let relation_of_sheet = pairs("xl/workbook.xml", ("sheets", "sheet"), ["name", "id"])?;
        let path_of_relation =
            pairs(RELATIONS, ("Relationships", "Relationship"), ["Id", "Target"])?;
        Ok(Self { archive, formats, format_of_style, relation_of_sheet, path_of_relation })
    }

    /// Returns the style of each cell in the order of the file, also of the empty ones. Returns
    /// none if no style has a number format.
    pub fn of_cells(&mut self, sheet: &str) -> Result<Vec<u32>, Outcome> {
        let mut styles = Vec::new();
        if self.format_of_style.iter().any(|id| self.formats.contains_key(id)) {
            let relation = self.relation_of_sheet.get(sheet).ok_or(Outcome::Damaged)?;
            let target = self.path_of_relation.get(relation).ok_or(Outcome::Damaged)?;
            let path = format!("xl/{}", target.trim_start_matches('/').trim_start_matches("xl/"));
            for_each_element(&mut self.archive, &path, ("sheetData", "c"), ["s"], |[style]| {
                styles.push(style.parse().unwrap_or(0));
            })?;
        }
        Ok(styles)
    }

    pub fn show(&self, number: f64, style: u32) -> Option<String> {
        self.formats.get(self.format_of_style.get(style as usize)?)?.show(number)
    }
}
