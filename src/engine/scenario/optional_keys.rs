//! The macro for tables of a scenario file in which every key has a default.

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
pub(super) use with_defaults;
