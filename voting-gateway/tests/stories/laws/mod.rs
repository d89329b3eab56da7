//! What must hold in every story. Only [`outcome`], [`own_rules`], [`proceedings`], [`result`] and [`told`] depend on what the model expects.

pub(crate) mod ballots;
pub(crate) mod desk;
pub(crate) mod exports;
pub(crate) mod guises;
pub(crate) mod harmless;
pub(crate) mod holders;
pub(crate) mod labels;
pub(crate) mod outcome;
pub(crate) mod own_rules;
pub(crate) mod partner;
pub(crate) mod proceedings;
pub(crate) mod records;
pub(crate) mod result;
pub(crate) mod run_off;
pub(crate) mod stored;
pub(crate) mod stranger;
pub(crate) mod told;
