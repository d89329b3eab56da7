//! Declares a complete model, and with it its released view and the way to build it from all its fields.

/// A model that can grow. Other crates cannot write a literal of it, so they write one of its [`Fields`].
#[doc(hidden)]
pub trait Complete {
    /// An exhaustive struct with the same fields.
    type Fields;
}

/// Every field of a model, for the crates of this workspace only. `build` turns a literal of it into the model.
///
/// ```
/// use voting_api::full::{Fields, HeldProxy};
///
/// let proxy: HeldProxy = Fields::<HeldProxy> { name: "Ada".to_owned(), number: 1, distinction: None }.build();
/// assert_eq!(proxy.number, 1);
/// ```
///
/// A forgotten field does not compile:
///
/// ```compile_fail,E0063
/// use voting_api::full::{Fields, HeldProxy};
///
/// let proxy: HeldProxy = Fields::<HeldProxy> { name: "Ada".to_owned(), number: 1 }.build();
/// ```
#[doc(hidden)]
pub type Fields<T> = <T as Complete>::Fields;

/// Declares structs that are `#[non_exhaustive]` and have [`Fields`].
macro_rules! complete {
    ($(
        $(#[$($attr:tt)*])*
        pub struct $name:ident {
            $($(#[$($field_attr:tt)*])* pub $field:ident: $type:ty,)+
        }
    )+) => {$(
        $(#[$($attr)*])*
        #[non_exhaustive]
        pub struct $name {
            $($(#[$($field_attr)*])* pub $field: $type,)+
        }

        const _: () = {
            #[doc(hidden)]
            pub struct Fields {
                $(pub $field: $type,)+
            }

            impl Fields {
                #[doc(hidden)]
                #[must_use]
                pub fn build(self) -> $name {
                    $name { $($field: self.$field,)+ }
                }
            }

            #[doc(hidden)]
            impl $crate::models::declare::Complete for $name {
                type Fields = Fields;
            }
        };
    )+};
}

/// Declares [`complete`] models, their views in a module `released`, and `From` for each view. A file can use it once.
///
/// | write | meaning |
/// |---|---|
/// | `added` before a field or an attribute | only the complete model has it |
/// | `released` before an attribute of the struct | only the view has it |
/// | `=> function` after a field's type | the type has a view too, and the function converts it |
/// | `: FromView` after the name | the view converts to the complete model too, whose added fields get their defaults |
/// | `released { … }` at the end | further items of that module: imports of other files' views, and views that are written out |
macro_rules! with_views {
    (
        $(
            $(#[$($attr:tt)*])*
            $(added #[$($added:tt)*])*
            $(released #[$($released:tt)*])*
            pub struct $name:ident $(: $reverse:ident)? { $($fields:tt)+ }
        )+
        $(released { $($items:tt)+ })?
    ) => {
        $($crate::models::declare::unmarked! { [$(#[$($attr)*])* $(#[$($added)*])*] $name $($fields)+ })+

        pub(super) mod released {
            use super::*;

            $($crate::models::declare::view! {
                [$(#[$($attr)*])* $(#[$($released)*])*] $name [$($reverse)?] [] [] $($fields)+
            })+
            $($($items)+)?
        }
    };
}

/// Declares the complete model of [`with_views`], by removing the marks from its fields.
macro_rules! unmarked {
    (
        [$($attrs:tt)*] $name:ident
        $($(#[$($attr:tt)*])* $(added #[$($added:tt)*])* $(added)? pub $field:ident: $type:ty $(=> $convert:path)?,)+
    ) => {
        $crate::models::declare::complete! {
            $($attrs)*
            pub struct $name {
                $($(#[$($attr)*])* $(#[$($added)*])* pub $field: $type,)+
            }
        }
    };
}

/// Declares the view of [`with_views`]. The first two rules sort the fields, one at a time, into the kept and the added ones.
macro_rules! view {
    (
        $attrs:tt $name:ident $reverse:tt $kept:tt [$($added:ident)*]
        $(#[$($attr:tt)*])* added pub $field:ident: $type:ty, $($rest:tt)*
    ) => {
        $crate::models::declare::view! { $attrs $name $reverse $kept [$($added)* $field] $($rest)* }
    };
    (
        $attrs:tt $name:ident $reverse:tt [$($kept:tt)*] $added:tt
        $(#[$($attr:tt)*])* $(added #[$($unused:tt)*])* pub $field:ident: $type:ty $(=> $convert:path)?, $($rest:tt)*
    ) => {
        $crate::models::declare::view! {
            $attrs $name $reverse [$($kept)* ([$(#[$($attr)*])*] $field: $type $(=> $convert)?)] $added $($rest)*
        }
    };
    ([$($attrs:tt)*] $name:ident [] [$(([$($attr:tt)*] $field:ident: $type:ty $(=> $convert:path)?))+] $added:tt) => {
        $($attrs)*
        ///
        #[doc = concat!("Deprecated: use [`full::", stringify!($name), "`](crate::full::", stringify!($name), "), which has every field.")]
        pub struct $name {
            $($($attr)* pub $field: $type,)+
        }

        impl From<super::$name> for $name {
            fn from(complete: super::$name) -> Self {
                let super::$name { $($field,)+ .. } = complete;
                $($(let $field = $convert($field);)?)+
                Self { $($field,)+ }
            }
        }
    };
    ($attrs:tt $name:ident [FromView] [$(($attr:tt $field:ident: $type:ty $(=> $convert:path)?))+] [$($added:ident)*]) => {
        $crate::models::declare::view! { $attrs $name [] [$(($attr $field: $type $(=> $convert)?))+] [] }

        impl From<$name> for super::$name {
            fn from($name { $($field,)+ }: $name) -> Self {
                $($(let $field = $convert($field);)?)+
                Self { $($field,)+ $($added: Default::default(),)* }
            }
        }
    };
}

pub(super) use {complete, unmarked, view, with_views};

pub(super) fn each<T: Into<U>, U>(items: Vec<T>) -> Vec<U> {
    items.into_iter().map(Into::into).collect()
}

pub(super) fn if_any<T: Into<U>, U>(item: Option<T>) -> Option<U> {
    item.map(Into::into)
}

pub(super) fn each_if_any<T: Into<U>, U>(items: Option<Vec<T>>) -> Option<Vec<U>> {
    items.map(each)
}
