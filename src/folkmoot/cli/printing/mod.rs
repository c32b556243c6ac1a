//! Prints the page of a brief as PDF and PNG with the first browser that can.
//!
//! The browser writes to temporary files, which get their names only when it has ended without an
//! error. So `brief.pdf` and `brief.png` are always complete, and always show the page beside them.

mod browser;

pub(crate) use browser::Browsers;

use crate::cli::{Failure, messages, result_folders};
use browser::{BROWSER_VARIABLE, BrowserError};
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{Terms, folder_and_name, write_outputs_on};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

/// The files that are printed.
pub(crate) const PRINTED_FILES: [&str; 2] = ["brief.pdf", "brief.png"];

/// A sheet of A4 on a screen, in pixels.
const A4_PIXELS: [usize; 2] = [794, 1123];

/// One browser and the page that it is to print.
struct PrintJob<'a> {
    browsers: &'a Browsers,
    browser_path: &'a Path,
    /// Absolute path of the page.
    page_path: &'a Path,
}

/// Writes [`PRINTED_FILES`] beside the page, or says how to print it by hand.
///
/// # Errors
/// When the files cannot be written, or the user interrupts. A browser that fails is only a
/// warning.
pub(crate) fn print(browsers: &Browsers, page: &Path) -> Result<(), Failure> {
    // A browser resolves `..` without regard to links, and does not take the `\\?\` paths of
    // `canonicalize` on Windows.
    let absolute = if cfg!(windows) { std::path::absolute(page) } else { page.canonicalize() };
    let absolute = absolute.map_err(Error::io("find", page))?;
    let html = fs::read(page).map_err(Error::io("read", page))?;

    let mut best: Option<(Vec<u8>, Option<Vec<u8>>)> = None;
    for browser_path in &browsers.programs {
        let job = PrintJob { browsers, browser_path, page_path: &absolute };
        let (what, fault) = match job.print_pdf().map(|pdf| (job.render_png(&pdf), pdf)) {
            Ok((Ok(png), pdf)) => {
                best = Some((pdf, Some(png)));
                break;
            }
            Ok((Err(fault), pdf)) => {
                best = Some((pdf, None));
                ("PNG", fault)
            }
            Err(fault) => ("PDF", fault),
        };

        let is_missing = matches!(&fault, BrowserError::NotStarted(error) if error.kind() == std::io::ErrorKind::NotFound);
        if matches!(fault, BrowserError::Interrupted) {
            return Err(Failure::interrupted("interrupted; the page is written, but not printed"));
        } else if browsers.is_chosen || !is_missing {
            messages::say(&format!(
                "warning: no {what} from `{}`, which {fault}",
                browser_path.display()
            ));
        }
    }

    let Some((pdf, png)) = best else {
        messages::say(&format!(
            "open it in a browser, and print it from there on A4 or Letter; or set {BROWSER_VARIABLE} to Chrome or Edge"
        ));
        return Ok(());
    };

    let also = if png.is_some() { " and .png" } else { "" };
    let files =
        [(PRINTED_FILES[0], &pdf[..]), (PRINTED_FILES[1], png.as_deref().unwrap_or_default())];
    let check = || {
        if fs::read(page).is_ok_and(|now| now == html) {
            Ok(())
        } else {
            Err(refusal(
                page,
                "a page that has changed meanwhile",
                "the page that was printed",
                "repeat the command",
            ))
        }
    };
    let terms =
        Terms { force: true, check: Some(&check), original: Some(page), ..Terms::default() };
    result_folders::report_set_aside(
        &write_outputs_on(folder_and_name(page).0, &files, &terms)?.aside,
    );

    messages::say(&format!("printed: {}{also}", page.with_file_name(PRINTED_FILES[0]).display()));
    Ok(())
}

impl PrintJob<'_> {
    fn print_pdf(&self) -> Result<Vec<u8>, BrowserError> {
        self.run_browser(&["--no-pdf-header-footer"], "--print-to-pdf=", "pdf")
    }

    fn render_png(&self, pdf: &[u8]) -> Result<Vec<u8>, BrowserError> {
        // The picture shows the front and the back of the first sheet.
        let n_pages = count_sheets(pdf).unwrap_or(1).clamp(1, 2);
        let size = format!("--window-size={},{}", A4_PIXELS[0], A4_PIXELS[1] * n_pages);
        self.run_browser(&[&size, "--force-device-scale-factor=2"], "--screenshot=", "png")
    }

    /// Calls the browser once and returns the file that it wrote. `output` is the flag that names
    /// the file, and its extension.
    fn run_browser(
        &self,
        flags: &[&str],
        output_flag: &str,
        extension: &str,
    ) -> Result<Vec<u8>, BrowserError> {
        // Beside the page, because a browser in a snap or a container has a temporary folder of its
        // own.
        let file: PathBuf =
            self.page_path.with_file_name(format!(".brief-{}.{extension}", std::process::id()));
        let mut target = OsString::from(output_flag);
        target.push(&file);
        let url = file_url(self.page_path.as_os_str().as_encoded_bytes(), cfg!(windows));
        let args: Vec<OsString> =
            flags.iter().map(OsString::from).chain([target, url.into()]).collect();
        let _ = fs::remove_file(&file);
        let written = self
            .browsers
            .run(self.browser_path, &args)
            .map(|()| fs::read(&file).unwrap_or_default());
        let _ = fs::remove_file(&file);
        written.and_then(
            |bytes| if bytes.is_empty() { Err(BrowserError::NoOutput) } else { Ok(bytes) },
        )
    }
}

/// Returns the `file:` URL of an absolute path (RFC 8089).
fn file_url(path: &[u8], is_windows: bool) -> String {
    let encode = |byte: &u8| match byte {
        b'\\' if is_windows => "/".to_owned(),
        b'/' | b':' | b'-' | b'.' | b'_' | b'~' | b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' => {
            char::from(*byte).to_string()
        }
        _ => format!("%{byte:02X}"),
    };
    let path: String = path.iter().map(encode).collect();
    match path.strip_prefix("//").filter(|_| is_windows) {
        Some(share) => format!("file://{share}"),
        None => format!("file:///{}", path.trim_start_matches('/')),
    }
}

/// Returns the number of sheets of a PDF: the largest count in its page tree.
fn count_sheets(pdf: &[u8]) -> Option<usize> {
    let count =
        |part: &str| part.chars().take_while(char::is_ascii_digit).collect::<String>().parse().ok();
    String::from_utf8_lossy(pdf).split("/Count ").skip(1).filter_map(count).max()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_becomes_a_url_that_means_the_same_file() {
        for (path, is_windows, url) in [
            ("/round #2/50%?/é\\.html", false, "file:///round%20%232/50%25%3F/%C3%A9%5C.html"),
            (r"C:\My files\brief.html", true, "file:///C:/My%20files/brief.html"),
            (r"\\server\share\brief.html", true, "file://server/share/brief.html"),
        ] {
            assert_eq!(file_url(path.as_bytes(), is_windows), url);
        }
    }
}
