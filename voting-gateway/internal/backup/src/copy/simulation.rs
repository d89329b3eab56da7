//! Servers that share one copy, under seeded pauses, lost answers, late writes, clones, rollbacks and recoveries.
//!
//! The fence, the custody and the pieces are the real ones, in simulated time. A ledger is only a list of block numbers.
//!
//! The rule: every block that any server has confirmed is in what a recovery would fetch, at every moment.
//! `VOTING_COPY_SEEDS=100..200` selects the seeds.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use parking_lot::Mutex;
use proptest::prelude::RngExt as _;
use proptest::test_runner::{RngAlgorithm, TestRng};
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};
use voting_core::ids::{BlockHash, Height, PartitionId};
use voting_core::time::Timestamp;

use super::custody::{Custody, Home};
use super::listing::{Listing, Pieces};
use super::marks::Claim;
use super::memory::{Consent, Memory};
use super::piece::{self, Change, End, PieceName, time_of};
use super::{CopyError, Creation, Place, PlaceError, RecoveryKey};
use crate::BackupError;
use crate::item::{ChainEnd, Extent};
use crate::rebuild::{Origin, Restored, Seen};

const SEEDS: u64 = 30;
const EVENTS: usize = 12;

/// What a provider does with the condition of a write.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Provider {
    Conditional,
    Refusing,
    Ignoring,
    /// Not a real one: servers confirm without looking, to show that the simulation notices a broken fence.
    Unfenced,
}

struct World {
    provider: Provider,
    key: RecoveryKey,
    began: Instant,
    rng: Mutex<TestRng>,
    objects: Mutex<BTreeMap<String, Vec<u8>>>,
    /// The ledger that ends with each block.
    ledgers: Mutex<Vec<Vec<usize>>>,
    confirmed: Mutex<BTreeSet<usize>>,
    is_calm: Mutex<bool>,
    violation: Mutex<Option<String>>,
}

impl World {
    fn below(&self, bound: u64) -> u64 {
        self.rng.lock().random_range(0..bound)
    }

    fn is_unlucky(&self, one_in: u64) -> bool {
        !*self.is_calm.lock() && self.below(one_in) == 0
    }

    async fn pause(&self) {
        sleep(Duration::from_millis(1 + self.below(if self.is_unlucky(12) { 3_000 } else { 40 }))).await;
    }

    /// The time on a machine whose clock is off by `skew`.
    fn now(&self, skew: u64) -> Timestamp {
        time_of(1_000_000 + skew).saturating_add(self.began.elapsed())
    }

    fn listing(&self) -> Listing {
        Listing::of(self.objects.lock().keys().cloned())
    }

    fn ledger_of(&self, extent: &Extent) -> Vec<usize> {
        extent.chains.first().map(|end| self.ledgers.lock()[end.height.0 as usize].clone()).unwrap_or_default()
    }

    /// What a recovery would fetch now.
    fn recoverable(&self) -> Option<(PieceName, Extent)> {
        let listing = self.listing();
        let name = listing.ends().next().filter(|name| listing.path_to(*name).is_ok())?;
        match piece::open(&self.key.cipher(), name, &self.objects.lock()[&name.to_string()])?.pop()? {
            Change::End(end) => Some((name, end.extent)),
            _ => None,
        }
    }

    fn check(&self) {
        let kept = self.recoverable().map(|(_, extent)| self.ledger_of(&extent)).unwrap_or_default();
        if let Some(lost) = self.confirmed.lock().iter().find(|block| !kept.contains(block)) {
            self.violation.lock().get_or_insert_with(|| format!("block {lost} was confirmed, and a recovery has {kept:?}"));
        }
    }

    /// A request that takes its time either way. It may fail, and take effect all the same, long after its sender has died.
    async fn request<T: Send + 'static>(
        self: &Arc<Self>,
        effect: impl FnOnce(&mut BTreeMap<String, Vec<u8>>) -> T + Send + 'static,
    ) -> Result<T, PlaceError> {
        let world = Arc::clone(self);
        let arriving = tokio::spawn(async move {
            world.pause().await;
            let outcome = effect(&mut world.objects.lock());
            world.check();
            outcome
        });
        if self.is_unlucky(25) {
            return Err(PlaceError { place: "simulated".to_owned(), reason: "no answer".to_owned() });
        }
        let outcome = arriving.await.unwrap();
        self.pause().await;
        Ok(outcome)
    }
}

struct Link(Arc<World>);

#[async_trait]
impl Place for Link {
    fn name(&self) -> &str {
        "simulated"
    }

    async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<(), PlaceError> {
        let name = name.to_owned();
        self.0.request(move |objects| drop(objects.insert(name, bytes))).await
    }

    async fn create(&self, name: &str, bytes: Vec<u8>) -> Result<Creation, PlaceError> {
        let name = name.to_owned();
        match self.0.provider {
            Provider::Refusing => Ok(Creation::Unsupported),
            Provider::Ignoring => self.put(&name, bytes).await.map(|()| Creation::Created),
            Provider::Conditional | Provider::Unfenced => {
                let create = move |objects: &mut BTreeMap<String, Vec<u8>>| {
                    let outcome = if objects.contains_key(&name) { Creation::Exists } else { Creation::Created };
                    objects.entry(name).or_insert(bytes);
                    outcome
                };
                self.0.request(create).await
            }
        }
    }

    async fn get(&self, name: &str, _: usize) -> Result<Option<Vec<u8>>, PlaceError> {
        let name = name.to_owned();
        self.0.request(move |objects| objects.get(&name).cloned()).await
    }

    async fn list(&self) -> Result<Vec<String>, PlaceError> {
        self.0.request(|objects| objects.keys().cloned().collect()).await
    }

    async fn delete(&self, name: &str) -> Result<(), PlaceError> {
        let name = name.to_owned();
        self.0.request(move |objects| drop(objects.remove(&name))).await
    }
}

#[derive(Clone, Default)]
struct Image {
    ledger: Vec<usize>,
    memory: Memory,
    restored: Option<Restored>,
}

struct Disk(Arc<World>, Mutex<Image>);

impl Disk {
    /// Adds a block. Its number stands in the extent's height.
    fn record(&self) -> Extent {
        let (mut image, mut ledgers) = (self.1.lock(), self.0.ledgers.lock());
        let block = ledgers.len();
        image.ledger.push(block);
        ledgers.push(image.ledger.clone());
        let end = ChainEnd { chain: PartitionId::MAIN, height: Height(block as u64), hash: BlockHash::GENESIS };
        Extent { chains: vec![end], ..Extent::default() }
    }
}

#[async_trait]
impl Home for Disk {
    fn recall(&self) -> Result<Memory, BackupError> {
        Ok(self.1.lock().memory.clone())
    }

    fn remember(&self, memory: &Memory) -> Result<(), BackupError> {
        self.1.lock().memory = memory.clone();
        Ok(())
    }

    async fn has_blocks_of(&self, extent: &Extent) -> Result<bool, BackupError> {
        let blocks = self.0.ledger_of(extent);
        Ok(self.1.lock().ledger.starts_with(&blocks))
    }
}

/// One process, as the copier drives it. It ends at a fork.
async fn serve(disk: Arc<Disk>, consent: Consent) {
    let (world, restored) = (&disk.0, disk.1.lock().restored.clone());
    let (skew, restored_at) = (world.below(100_000), restored.as_ref().map(|restored| restored.at));
    let pieces = Arc::new(Pieces::new(Arc::new(Link(Arc::clone(world))), &world.key));
    let claim = Claim { token: format!("{:x}", world.below(u64::MAX)), at: world.now(skew), restored_at };
    let custody = Custody::new(Arc::clone(&pieces), Arc::clone(&disk) as _, "simulated".to_owned(), claim, restored);
    let mut last = loop {
        match custody.take(consent).await {
            Ok(found) => break found.map(|(name, _)| name),
            Err(error) if error.is_fork() => return,
            Err(_) => world.pause().await,
        }
    };
    loop {
        let extent = disk.record();
        let end = Change::End(End { at: world.now(skew), extent: extent.clone(), waits: true, restored_at });
        let copying = async {
            last = Some(pieces.write(last, &borsh::to_vec(&end).unwrap(), true, world.now(skew)).await?);
            if world.provider != Provider::Unfenced {
                custody.fence.confirm(last).await?;
            }
            Ok::<_, CopyError>(())
        };
        match copying.await {
            Ok(()) => world.confirmed.lock().extend(world.ledger_of(&extent)),
            Err(error) if error.is_fork() => return,
            Err(_) => {}
        }
        world.check();
        sleep(Duration::from_millis(world.below(2_000))).await;
    }
}

struct Machine(Arc<Disk>, JoinHandle<()>);

impl Machine {
    fn start(world: &Arc<World>, image: Image, consent: Consent) -> Self {
        let disk = Arc::new(Disk(Arc::clone(world), Mutex::new(image)));
        Self(Arc::clone(&disk), tokio::spawn(serve(disk, consent)))
    }

    fn image(&self) -> Image {
        self.0.1.lock().clone()
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        self.1.abort();
    }
}

fn recover(world: &World) -> Image {
    let Some((end, extent)) = world.recoverable() else { return Image::default() };
    let (ledger, seen) = (world.ledger_of(&extent), Some(Seen { term: world.listing().term(), end: end.to_string() }));
    let restored = Restored { at: world.now(0), from: Origin::Copy { waited: true }, seen };
    Image { ledger, memory: Memory::default(), restored: Some(restored) }
}

/// Returns how many servers came to own the copy, or the violation.
async fn run(provider: Provider, seed: u64) -> Result<usize, String> {
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4));
    let world = Arc::new(World {
        provider,
        key: RecoveryKey::generate().unwrap(),
        began: Instant::now(),
        rng: Mutex::new(rng),
        objects: Mutex::default(),
        ledgers: Mutex::default(),
        confirmed: Mutex::default(),
        is_calm: Mutex::new(false),
        violation: Mutex::default(),
    });
    let mut machines = [(); 2].map(|()| Machine::start(&world, Image::default(), Consent::None));
    let mut shelved = vec![Image::default()];
    for _ in 0..EVENTS {
        let longest = if world.below(3) == 0 { 50 } else { 8_000 };
        sleep(Duration::from_millis(1 + world.below(longest))).await;
        let (one, kind) = (world.below(2) as usize, world.below(6));
        shelved.extend([machines[one].image(), recover(&world)]);
        let (image, consent) = match kind {
            0 => (machines[one].image(), Consent::None),
            1 => (machines[one].image(), Consent::TakeBack),
            2 | 3 => (machines[1 - one].image(), Consent::None),
            4 => (recover(&world), Consent::None),
            // A disk image, or a recovery that was left lying.
            _ => (shelved[world.below(shelved.len() as u64) as usize].clone(), Consent::None),
        };
        machines[one] = Machine::start(&world, image, consent);
    }
    // Whatever has happened, a recovery gives a server that works.
    drop(machines);
    *world.is_calm.lock() = true;
    sleep(Duration::from_secs(4)).await;
    let (before, _heir) = (world.confirmed.lock().len(), Machine::start(&world, recover(&world), Consent::TakeBack));
    sleep(Duration::from_secs(2)).await;
    if world.confirmed.lock().len() == before {
        return Err("the recovered server confirms nothing".to_owned());
    }
    let owners: BTreeSet<_> = world.listing().ends().map(|end| end.term).collect();
    world.violation.lock().take().map_or(Ok(owners.len()), Err)
}

#[tokio::test(start_paused = true)]
async fn no_confirmed_block_is_ever_missing_from_the_copy() {
    let seeds = std::env::var("VOTING_COPY_SEEDS").map_or(0..SEEDS, |seeds| {
        let (first, end) = seeds.split_once("..").expect("VOTING_COPY_SEEDS is FIRST..END");
        first.parse().unwrap()..end.parse().unwrap()
    });
    for provider in [Provider::Conditional, Provider::Refusing, Provider::Ignoring] {
        let mut owners = 0;
        for seed in seeds.clone() {
            owners += run(provider, seed).await.unwrap_or_else(|violation| panic!("{provider:?}, seed {seed}: {violation}"));
        }
        assert!(owners as u64 > 2 * (seeds.end - seeds.start), "{provider:?}: the copy changed hands only {owners} times");
    }
}

#[tokio::test(start_paused = true)]
async fn without_the_fence_the_simulation_loses_a_block() {
    for seed in 0..SEEDS {
        if run(Provider::Unfenced, seed).await.is_err_and(|violation| violation.contains("was confirmed")) {
            return;
        }
    }
    panic!("no seed shows it");
}
