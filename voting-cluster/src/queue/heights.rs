//! Serves the consumers that do not ask for heights.

use voting_core::seams::{Delivery, DeliveryAt};

pub(super) fn without_heights(deliveries: Vec<DeliveryAt>) -> Vec<Delivery> {
    deliveries.into_iter().map(|taken| taken.delivery).collect()
}
