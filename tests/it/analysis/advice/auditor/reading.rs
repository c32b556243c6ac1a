//! What a reader would stumble over in a screen, a sentence or a plot.

/// Returns the faults of a screen, whose lines must fit 100 characters.
pub fn line_faults(text: &str) -> Vec<String> {
    let prose = text.lines().filter(|line| {
        !["To reproduce:", "Plots:", "Tables:", "Results:"].iter().any(|it| line.starts_with(it))
    });
    let wide = prose
        .clone()
        .filter(|line| line.chars().count() > 100)
        .map(|line| format!("a wide line: {line}"));
    wide.chain(prose.flat_map(prose_faults)).collect()
}

/// Returns the keys, ids and claims of safety in a text.
pub fn prose_faults(text: &str) -> Vec<String> {
    let ids = text
        .split_whitespace()
        // A table's header is there to be typed, so it has the name that the file uses.
        .filter(|word| word.contains('_') && !word.starts_with("[facts."))
        .map(|word| format!("an id: {word}"));
    let phrases = [": none", "too close to call", " is safe", "NaN"]
        .into_iter()
        .filter(|it| text.contains(it));
    ids.chain(phrases.map(|phrase| format!("`{phrase}` in: {text}"))).collect()
}

/// A line of an SVG file, and the least space that it takes: left, right, top and bottom.
struct Label<'s>(&'s str, [f64; 4]);

pub fn attribute<'s>(tag: &'s str, name: &str) -> Option<&'s str> {
    tag.split_once(&format!(" {name}=\""))?.1.split('"').next()
}

fn labels(svg: &str) -> Vec<Label<'_>> {
    let label = |element| {
        let (tag, rest) = str::split_once(element, '>')?;
        let text = rest.split_once("</text>").filter(|_| !tag.contains("rotate"))?.0.trim();
        let [x, y, size] =
            ["x", "y", "font-size"].map(|name| attribute(tag, name)?.parse::<f64>().ok());
        // No common letter of the font is much narrower than this.
        let width = 0.42 * size? * text.chars().count() as f64;
        let left = x?
            - width
                * match attribute(tag, "text-anchor") {
                    Some("end") => 1.0,
                    Some("middle") => 0.5,
                    _ => 0.0,
                };
        (!text.is_empty()).then_some(Label(text, [left, left + width, y?, y? + 0.7 * size?]))
    };
    svg.split("<text").skip(1).filter_map(label).collect()
}

/// Returns the texts of a plot that overlap another, or leave the canvas.
pub fn plot_faults(svg: &str) -> Vec<String> {
    let labels = labels(svg);
    let size = attribute(svg, "viewBox")
        .expect("it has a size")
        .split(' ')
        .map(|it| it.parse::<f64>().expect("it is a number"));
    let [_, _, width, height] = size.collect::<Vec<_>>()[..] else { panic!("it has four numbers") };
    let mut faults = Vec::from_iter(labels.is_empty().then(|| "no text".to_owned()));
    for (at, Label(text, [left, right, top, bottom])) in labels.iter().enumerate() {
        if *left < 0.0 || *right > width || *top < 0.0 || *bottom > height {
            faults.push(format!("`{text}` leaves the canvas"));
        }
        let overlaps = |Label(_, other): &&Label| {
            *left < other[1] && other[0] < *right && *top < other[3] && other[2] < *bottom
        };
        faults.extend(
            labels[..at]
                .iter()
                .filter(overlaps)
                .map(|other| format!("`{text}` overlaps `{}`", other.0)),
        );
    }
    faults
}

/// Returns the texts of a plot that one of its thick lines crosses.
#[cfg(feature = "plots")]
pub fn crossed_labels(svg: &str) -> Vec<String> {
    let mut points = Vec::new();
    for tag in svg.split("<polyline").skip(1) {
        if attribute(tag, "stroke-width") != Some("20") {
            continue;
        }

        let numbers = attribute(tag, "points").expect("it has points").trim().split([' ', ',']);
        let numbers: Vec<f64> = numbers.map(|it| it.parse().expect("it is a number")).collect();
        for ends in numbers.windows(4).step_by(2) {
            for step in 0..=100 {
                let at = |from: f64, to: f64| from + (to - from) * f64::from(step) / 100.0;
                points.push((at(ends[0], ends[2]), at(ends[1], ends[3])));
            }
        }
    }

    let mut faults = Vec::new();
    for Label(text, [left, right, top, bottom]) in labels(svg) {
        if points.iter().any(|(x, y)| (left..right).contains(x) && (top..bottom).contains(y)) {
            faults.push(format!("a line crosses `{text}`"));
        }
    }
    faults
}
