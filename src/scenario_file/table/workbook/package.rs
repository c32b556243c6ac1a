//! Unpacks the parts (files) of a zipped workbook, never beyond their declared lengths.

use super::{MAX_UNPACKED_BYTES, Refusal};
use quick_xml::escape::{resolve_predefined_entity, unescape};
use quick_xml::events::{BytesStart, Event};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::{BufReader, Cursor, Read};
use zip::ZipArchive;

/// Levels of XML elements beyond which a file is damaged.
const MAX_DEPTH: usize = 100;

/// A file inside the zipped workbook, identified by its position in the archive.
#[derive(Clone, Copy)]
pub(super) struct Part(usize);

pub(super) struct Package<'b> {
    archive: ZipArchive<Cursor<&'b [u8]>>,
    /// The parts, keyed by their [`plain_path`].
    parts: BTreeMap<String, Part>,
}

/// An opening tag, a text or a closing tag of an XML part. Names lack their namespace prefix.
pub(super) enum Node<'n> {
    Open(&'n str, Tag<'n>),
    Text(&'n str),
    Close(&'n str),
}

/// The attributes of an element.
#[derive(Clone, Copy)]
pub(super) struct Tag<'n>(&'n BytesStart<'n>);

impl<'n> Tag<'n> {
    /// Returns each name without its prefix, and its value as it is written.
    pub(crate) fn attributes(self) -> impl Iterator<Item = (&'n str, Cow<'n, str>)> {
        let mut attributes = self.0.attributes();
        attributes.with_checks(false);
        attributes
            .map_while(Result::ok)
            .map(|attribute| (attribute.key.local_name().into_inner(), attribute.value))
    }

    /// Returns the value of an attribute; an empty one if it is missing.
    pub(crate) fn text(self, name: &str) -> Result<String, Refusal> {
        let value = self.attributes().find(|(key, _)| *key == name).unwrap_or_default().1;
        unescape(&value).map(Cow::into_owned).map_err(damaged)
    }

    pub(crate) fn count(self, name: &str) -> Result<Option<u32>, Refusal> {
        self.attributes()
            .find(|(key, _)| *key == name)
            .map(|(_, value)| parse_count(&value))
            .transpose()
    }
}

/// Reads a whole number. One that is too large becomes the largest, so that it meets a limit.
pub(super) fn parse_count(text: &str) -> Result<u32, Refusal> {
    match text.trim_ascii().parse::<u32>() {
        Err(error) if *error.kind() == std::num::IntErrorKind::PosOverflow => Ok(u32::MAX),
        count => count.map_err(damaged),
    }
}

pub(super) fn damaged<E>(_: E) -> Refusal {
    Refusal::Damaged
}

/// Spells a path in lower case, from the root and without `..`: programs differ in all that.
fn plain_path(path: &str) -> String {
    let mut plain = String::new();
    for step in path.split(['/', '\\']).filter(|step| !["", "."].contains(step)) {
        match step {
            ".." => plain.truncate(plain.rfind('/').unwrap_or(0)),
            _ => plain.extend(["/", step]),
        }
    }
    plain.make_ascii_lowercase();
    plain
}

impl<'b> Package<'b> {
    pub(crate) fn open(bytes: &'b [u8]) -> Result<Package<'b>, Refusal> {
        let archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
        let sizes = (0..archive.len())
            .map(|index| archive.by_index_data(index).map_or(0, |part| part.size()));
        if sizes.fold(0, u64::saturating_add) > MAX_UNPACKED_BYTES {
            return Err(Refusal::Unpacked);
        }
        let paths = archive.file_names_raw().map(|name| plain_path(&String::from_utf8_lossy(name)));
        let parts = paths.zip((0..).map(Part)).collect();
        Ok(Package { archive, parts })
    }

    pub(crate) fn find(&self, path: &str) -> Option<Part> {
        self.parts.get(&plain_path(path)).copied()
    }

    /// Returns the unpacked size that the archive states for a part.
    pub(crate) fn size(&self, part: Part) -> u64 {
        self.archive.by_index_data(part.0).map_or(0, |part| part.size())
    }

    /// Lets `read` read a part to its end, where its length and checksum are checked.
    fn unpack<T>(
        &mut self,
        part: Part,
        read: impl FnOnce(&mut dyn Read) -> Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        let file = self.archive.by_index(part.0).map_err(damaged)?;
        let size = file.size();
        let mut bounded = file.take(size + 1);
        let result = read(&mut bounded);
        if bounded.limit() == 0 { Err(Refusal::Damaged) } else { result }
    }

    /// Visits an XML part in the order of its text.
    pub(crate) fn walk(
        &mut self,
        part: Part,
        visit: &mut dyn FnMut(Node) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        self.unpack(part, |file| {
            let mut reader =
                quick_xml::Reader::from_reader(BufReader::with_capacity(1 << 16, file));
            let mut buffer = Vec::new();
            let mut depth = 0_usize;

            while depth <= MAX_DEPTH {
                buffer.clear();
                match reader.read_event_into(&mut buffer).map_err(damaged)? {
                    Event::Start(tag) => {
                        depth += 1;
                        visit(Node::Open(tag.local_name().into_inner(), Tag(&tag)))?;
                    }
                    Event::Empty(tag) => {
                        visit(Node::Open(tag.local_name().into_inner(), Tag(&tag)))?;
                        visit(Node::Close(tag.local_name().into_inner()))?;
                    }
                    Event::End(tag) => {
                        depth = depth.saturating_sub(1);
                        visit(Node::Close(tag.local_name().into_inner()))?;
                    }
                    Event::Text(text) => visit(Node::Text(&text))?,
                    Event::CData(text) => visit(Node::Text(&text))?,
                    Event::GeneralRef(entity) => {
                        match entity.resolve_char_ref().map_err(damaged)? {
                            Some(letter) => visit(Node::Text(letter.encode_utf8(&mut [0; 4])))?,
                            None => visit(Node::Text(
                                resolve_predefined_entity(&entity).ok_or(Refusal::Damaged)?,
                            ))?,
                        }
                    }
                    Event::Eof if depth == 0 => return Ok(()),
                    Event::Eof => break,
                    _ => {}
                }
            }
            Err(Refusal::Damaged)
        })
    }
}
