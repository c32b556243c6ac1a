//! The typeface of plots and pages, which is embedded so that they look alike on every machine.

/// The TrueType fonts, each with its weight: regular, then bold.
pub const FONTS: [(u32, &[u8]); 2] = [
    (400, include_bytes!("font/OpenSans-Regular.ttf")),
    (700, include_bytes!("font/OpenSans-Bold.ttf")),
];
