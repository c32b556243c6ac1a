//! Turns the bytes of a file into text. Excel's plain "CSV" is in the code page of the computer
//! that saved it, and does not say which, so any encoding but Unicode is a guess.

use crate::problem::Problem;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};

/// Bytes after the leading ASCII from which an encoding is guessed. The detector is slow.
const SAMPLE_BYTES: usize = 65_536;

/// The text of a file, and the encoding in which it was read.
#[derive(Debug)]
pub struct Decoded {
    /// The text, without a byte order mark.
    pub text: String,
    /// The encoding that the byte order mark names, or else the likeliest one.
    pub encoding: &'static Encoding,
}

impl Decoded {
    /// Returns a note that names the encoding, unless it is Unicode. `shown` is the file's name in
    /// messages.
    pub fn note(&self, shown: &str) -> Option<Problem> {
        if self.encoding.output_encoding() == UTF_8 {
            return None;
        }
        let message = format!("reading the file as {}", self.encoding.name());
        let hint = "if names look wrong, save it as UTF-8, which a spreadsheet calls `CSV UTF-8`";
        Some(Problem::of_file(shown, message).hint(hint).note())
    }
}

/// Decodes the bytes of a text file.
///
/// # Errors
/// When the bytes are not text. The error describes what was found instead.
pub fn decode(bytes: Vec<u8>) -> Result<Decoded, String> {
    let (text, encoding, is_damaged) = guess_encoding(&bytes).decode(&bytes);

    // A name from a blockchain may be padded with NULs, and a stored record then has them too.
    let is_unicode = encoding.output_encoding() == UTF_8;
    let inspected = if is_unicode { text.lines().next().unwrap_or_default() } else { &text };
    if inspected.contains('\0') {
        Err("binary data, or UTF-16 without a byte order mark".to_owned())
    } else if is_damaged {
        Err(format!("damaged {}", encoding.name()))
    } else {
        Ok(Decoded { text: text.into_owned(), encoding })
    }
}

/// Returns the likeliest encoding of some bytes, regardless of a byte order mark.
fn guess_encoding(bytes: &[u8]) -> &'static Encoding {
    // The detector would say the same, but take seconds over the many pages of a download.
    if str::from_utf8(bytes).is_ok() {
        return UTF_8;
    }

    let end = bytes.len().min(Encoding::ascii_valid_up_to(bytes) + SAMPLE_BYTES);
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&bytes[..end], end == bytes.len());
    // Without a Western hint, `£30` is read as `Ł30`.
    detector.guess(Some(b"uk"), Utf8Detection::Allow)
}

#[cfg(test)]
mod tests {
    use super::*;
    use encoding_rs::{GBK, SHIFT_JIS, WINDOWS_1251, WINDOWS_1252, WINDOWS_1253};

    const TABLE: &str = "name,pledge\nZoë,€30\n";

    fn utf16(text: &str, bytes_of: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes_of).collect()
    }

    #[test]
    fn unicode_is_read_without_a_note() {
        let marked = format!("\u{FEFF}{TABLE}");
        let little = utf16(&marked, u16::to_le_bytes);
        let big = utf16(&marked, u16::to_be_bytes);
        for bytes in [TABLE.into(), marked.into(), little, big] {
            let decoded = decode(bytes).expect("it is text");
            assert_eq!(decoded.text, TABLE);
            assert!(decoded.note("a.csv").is_none(), "{decoded:?}");
        }
    }

    #[test]
    fn a_code_page_is_recognised_and_named() {
        for (encoding, text) in [
            (WINDOWS_1252, TABLE),
            (WINDOWS_1252, "name,pledge\nAda,£30\n"),
            (WINDOWS_1251, "name\nИванова\nПетров\nСидорова\n"),
            (WINDOWS_1253, "name\nΆννα Παπαδοπούλου\nΓιώργος Νικολάου\n"),
            (SHIFT_JIS, "name\n佐藤さくら\n鈴木ひろし\n"),
            (GBK, "name\n王小明\n张国强\n刘建华\n"),
        ] {
            let decoded = decode(encoding.encode(text).0.into_owned()).expect("it is text");
            assert_eq!(decoded.text, text);
            let note = decoded.note("a.csv").expect("the encoding is a guess");
            assert_eq!(note.message, format!("reading the file as {}", encoding.name()));
        }
    }

    #[test]
    fn a_name_in_unicode_may_contain_a_nul() {
        assert!(decode("voter\nAda\0\0\n".into()).is_ok());
    }

    #[test]
    fn what_is_not_text_is_refused() {
        let mixed = ["ë".repeat(SAMPLE_BYTES).as_bytes(), b"\xEB,"].concat();
        for (bytes, found) in [
            (b"\x89PNG\r\n\x1A\n\0\0\0\rIHDR".to_vec(), "binary data"),
            (utf16(TABLE, u16::to_le_bytes), "UTF-16 without a byte order mark"),
            (b"\xFF\xFEa".to_vec(), "damaged UTF-16LE"),
            (mixed, "damaged UTF-8"),
        ] {
            assert!(decode(bytes).is_err_and(|error| error.contains(found)), "{found}");
        }
    }
}
