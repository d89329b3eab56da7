//! Tells serial numbers, such as those of share certificates, from amounts, and the numbers of rows from those of members.

/// Fewer numbers in a row are chance.
const MIN_NUMBERS: usize = 3;
/// From this many on, numbers are serial wherever they begin, and although some are missing.
const MANY: usize = 10;
/// A few owners may well have 1, 2 and 3 shares, but hardly 101, 102 and 103.
pub(super) const HIGH_START: u64 = 100;

/// Returns the lowest number if nearly all are different and mostly follow each other, in whatever order the rows are.
pub(super) fn first_serial<'a>(cells: impl Iterator<Item = &'a str>) -> Option<u64> {
    let mut numbers: Vec<u64> = cells.filter_map(|cell| cell.parse().ok()).collect();
    let count = numbers.len();
    numbers.sort_unstable();
    numbers.dedup();
    let first = *numbers.first()?;
    let (steps, in_a_row) = (numbers.len() - 1, numbers.windows(2).filter(|pair| pair[1] - pair[0] == 1).count());
    let follow = if count >= MANY { in_a_row * 2 >= steps } else { first >= HIGH_START && in_a_row * 3 >= steps * 2 };
    (count >= MIN_NUMBERS && numbers.len() * 10 >= count * 9 && follow).then_some(first)
}

/// Whether the cells could be the numbers of rows: 1, 2, 3 and so on, even if they were sorted since, or a few were deleted.
pub(super) fn counts_rows<'a>(cells: impl Iterator<Item = &'a str>) -> bool {
    let mut numbers: Vec<u64> = cells.filter_map(|cell| cell.trim_end_matches(['.', ')']).parse().ok()).collect();
    numbers.sort_unstable();
    numbers.dedup();
    let (Some(first), Some(last)) = (numbers.first(), numbers.last()) else { return false };
    // A formula gives 2 in the row below the headings, and a second sheet may go on where the first has ended.
    let begins_low = *first <= 2 || numbers.len() >= MANY && *first < HIGH_START;
    begins_low && (last - first).saturating_add(1).saturating_mul(9) <= numbers.len() as u64 * 10
}
