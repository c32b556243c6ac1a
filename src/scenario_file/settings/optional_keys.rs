//! Defaults of the keys that a file may leave out.

use folkmoot_base::units::Ratio;
use folkmoot_base::written::Length;

/// Defines tables whose keys are all optional; each default follows `=`.
macro_rules! with_defaults {
    ($($(#[$about:meta])* pub struct $table:ident { $($(#[$doc:meta])* pub $key:ident: $kind:ty = $default:expr,)* })*) => {$(
        $(#[$about])*
        #[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
        #[serde(deny_unknown_fields, default)]
        pub struct $table {
            $(
                $(#[$doc])*
                pub $key: $kind,
            )*
        }

        impl Default for $table {
            fn default() -> $table {
                $table { $($key: $default,)* }
            }
        }
    )*};
}
pub(crate) use with_defaults;

/// Returns `N` days, for use in `#[serde(default = ...)]`.
pub(crate) fn default_days<const N: u64>() -> Length {
    Length::days(N)
}

/// Returns `N` percent, for use in `#[serde(default = ...)]`.
pub(crate) fn default_percent<const N: u64>() -> Ratio {
    Ratio::percent(N)
}
