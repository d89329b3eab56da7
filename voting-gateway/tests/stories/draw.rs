//! The generator. A story follows the usual course of an election or a meeting, with random deeds strewn in.

use proptest::collection::vec;
use proptest::option::weighted as maybe;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::{Union, ValueTree};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use voting_core::count::{Comparison, MajorityBase, RequiredMajority};
use voting_core::election::Precedence;
use voting_core::{CountMethodId, Digest};

use crate::story::own_rules::{self, OwnRules};
use crate::story::{
    AGAINST, Audience, CANDIDATES, Caps, Desk, FOR, Hand, Item, Keep, Member, Mind, Occasion, Procedure, Question, Quorum, REOPEN,
    SPOILT, Secrecy, Step, Story, Who,
};

pub(crate) const TITLES: [[&str; 2]; 2] = [["Chair", "Budget"], ["Treasurer", "Statutes"]];
/// The most things that usually happen while members vote.
const MOST_DEEDS: usize = 4;

pub(crate) type Steps = BoxedStrategy<Vec<Step>>;

/// Draws from a seed. Dice for different purposes do not affect each other.
pub(crate) struct Dice(TestRunner);

impl Dice {
    pub(crate) fn new(purpose: &'static str, seed: u64) -> Self {
        let bytes = Digest::of_parts(purpose, &[&seed.to_le_bytes()]);
        Self(TestRunner::new_with_rng(Config::default(), TestRng::from_seed(RngAlgorithm::ChaCha, bytes.as_bytes())))
    }

    pub(crate) fn draw<S: Strategy>(&mut self, strategy: S) -> S::Value {
        strategy.new_tree(&mut self.0).unwrap().current()
    }

    pub(crate) fn chance(&mut self, probability: f64) -> bool {
        self.draw(chance(probability))
    }

    pub(crate) fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        let place: usize = self.draw(0..all.len());
        all[place]
    }
}

/// Returns the story of a seed, without any proceedings.
pub(crate) fn story_of(seed: u64) -> Story {
    let stories = setting().prop_flat_map(|story| plot(&story).prop_map(move |steps| Story { steps, ..story.clone() }));
    Dice::new("voting/test/story", seed).draw(stories)
}

fn chance(probability: f64) -> BoxedStrategy<bool> {
    proptest::bool::weighted(probability).boxed()
}

fn setting() -> impl Strategy<Value = Story> {
    let quorum = (chance(0.4), chance(0.7)).prop_map(|(is_by_weight, counts_proxies)| Quorum { is_by_weight, counts_proxies });
    let occasion = prop_oneof![
        chance(0.2).prop_map(|has_fixed_times| Occasion::Election { has_fixed_times }),
        maybe(0.4, quorum).prop_map(|quorum| Occasion::Meeting { quorum }),
    ];
    let trustees = any::<bool>().prop_map(|with_server| Secrecy::Trustees { with_server });
    let secrecy = prop_oneof![4 => Just(Secrecy::Open), 5 => Just(Secrecy::Server), 1 => trustees];
    let caps = (select(&[1, 1, 2][..]), maybe(0.3, select(&[40, 50][..])), any::<bool>())
        .prop_map(|(most_held, most_percent, either)| Caps { most_held, most_percent, either });
    (members(), occasion, secrecy, chance(0.1), maybe(0.55, caps), item(0), maybe(0.3, item(1))).prop_map(
        |(members, occasion, secrecy, is_members_only, proxies, first, second)| {
            let agenda = [first].into_iter().chain(second).collect();
            sensible(Story {
                members,
                is_listed_backwards: false,
                occasion,
                secrecy,
                is_members_only,
                proxies,
                procedure: Procedure::default(),
                desk: Desk::default(),
                agenda,
                steps: vec![],
            })
        },
    )
}

fn members() -> impl Strategy<Value = Vec<Member>> {
    let weights: [&[u64]; 4] = [&[100], &[100], &[100, 100, 200, 300, 500, 1_000], &[25, 50, 100, 100, 125, 250, 375]];
    select(weights.to_vec()).prop_flat_map(|weights| {
        let member = (select(weights), chance(0.65), chance(0.08), chance(0.9), chance(0.15));
        let member = member.prop_map(|(hundredths, is_youth, is_namesake, has_address, is_forgotten)| Member {
            hundredths,
            is_youth,
            is_namesake,
            has_address,
            is_forgotten,
        });
        // A secret election is published at once only if ten or more have voted.
        prop_oneof![24 => vec(member.clone(), 3..=7), 1 => vec(member, 13)]
    })
}

pub(crate) fn item(place: usize) -> impl Strategy<Value = Item> {
    let paper = maybe(0.35, select(&[Precedence::PaperWins, Precedence::OnlineWins, Precedence::FirstWins][..]));
    (question(TITLES[place][0]), maybe(0.2, question(TITLES[place][1])), paper, chance(0.4), chance(0.25), chance(0.3)).prop_map(
        |(first, second, paper, allows_revoting, is_by_name, is_from_the_floor)| Item {
            questions: [first].into_iter().chain(second).collect(),
            paper,
            allows_revoting,
            is_by_name,
            is_from_the_floor,
            is_amendment: false,
        },
    )
}

fn question(title: &'static str) -> BoxedStrategy<Question> {
    let candidates = (2..=4_usize, chance(0.2))
        .prop_map(|(count, reopens)| CANDIDATES[..count].iter().copied().chain(reopens.then_some(REOPEN)).collect::<Vec<_>>());
    let kind = prop_oneof![
        4 => Just((CountMethodId::Plurality, vec![FOR, AGAINST])),
        3 => (Just(CountMethodId::Plurality), candidates.clone()),
        9 => (select(CountMethodId::ALL.to_vec()), candidates),
    ];
    let shares =
        [(1, 2, Comparison::MoreThan), (1, 2, Comparison::MoreThan), (2, 3, Comparison::AtLeast), (1, 3, Comparison::AtLeast)];
    let bases =
        [MajorityBase::Cast, MajorityBase::Cast, MajorityBase::WithAbstentions, MajorityBase::Entitled, MajorityBase::Present];
    let majority = (select(shares.to_vec()), select(bases.to_vec())).prop_map(|((numerator, denominator, comparison), base)| {
        RequiredMajority::new(numerator, denominator, comparison, base).unwrap()
    });
    let audience =
        prop_oneof![7 => Just(Audience::Everyone), 2 => Just(Audience::Youth), 1 => (0..3_usize).prop_map(Audience::AllBut)];
    (kind, select(&[1, 1, 2][..]), maybe(0.6, majority), select(&[0, 0, 50, 75][..]), chance(0.5), chance(0.2), audience)
        .prop_map(move |((method, options), seats, majority, quorum, ties_fail, is_by_head, audience)| Question {
            title,
            text: "",
            method,
            options,
            seats,
            majority,
            quorum,
            ties_fail,
            is_by_head,
            audience,
            own: OwnRules::default(),
        })
        .boxed()
}

/// Drops the combinations of rules that the guides exclude.
pub(crate) fn sensible(mut story: Story) -> Story {
    let (is_meeting, is_secret) = (story.is_meeting(), story.secrecy != Secrecy::Open);
    let has_weights = story.members.iter().any(|member| member.hundredths != 100);
    story.members.iter_mut().take(3).for_each(|member| member.is_forgotten = false);
    story.members[0].is_namesake = false;
    if let Some(caps) = &mut story.proxies {
        caps.either &= caps.most_percent.is_some();
    }
    let has_quorum = matches!(story.occasion, Occasion::Meeting { quorum: Some(_) });
    story.procedure.second_call = story.procedure.second_call.filter(|_| has_quorum);
    story.procedure.has_representative &= story.proxies.is_some();
    if !is_meeting {
        story.agenda.truncate(1);
    }
    for item in &mut story.agenda {
        item.is_by_name &= is_meeting && is_secret;
        item.is_from_the_floor &= is_meeting && item.questions.iter().all(|question| question.audience == Audience::Everyone);
        for question in &mut item.questions {
            let method = question.method;
            if method.is_list_method() {
                question.options.retain(|option| *option != REOPEN);
            }
            if question.is_motion() || method.fills_one_seat() || question.options.len() < 3 {
                question.seats = 1;
            }
            let is_scored = question.is_scored();
            let is_possible = |majority: &RequiredMajority| match majority.base() {
                MajorityBase::Present => is_meeting && !is_scored,
                base => base != MajorityBase::Entitled || !is_scored,
            };
            question.majority = question.majority.filter(|majority| method.takes_thresholds() && is_possible(majority));
            question.quorum *= u8::from(method.takes_thresholds() && !is_meeting);
            question.ties_fail = question.is_motion() || (question.ties_fail && !method.is_list_method());
            question.is_by_head |= question.is_ranked() && has_weights && is_secret && !item.is_by_name;
        }
    }
    own_rules::make_sensible(&mut story);
    for item in 0..story.agenda.len() {
        if story.agenda[item].is_amendment {
            let amendment = story.agenda[story.motion_of(item)].amendment(story.agenda[item].questions[0].text);
            story.agenda[item] = amendment;
        }
    }
    story
}

fn plot(story: &Story) -> Steps {
    let cast = Cast::of(story, MOST_DEEDS);
    let year = cast.year();
    let next_year = sequence([just(Step::NextYear), cast.year()]);
    let steps = sequence([year, just(Step::Finish), perhaps(0.15, just(Step::Erase)), perhaps(0.06, next_year)]);
    // A backup is made anywhere, and restored a few steps later.
    (steps, maybe(0.08, (0.0..1.0, 0..8_usize)), maybe(0.05, 0.0..1.0), chance(0.15))
        .prop_map(|(mut steps, restore, restart, has_third_round)| {
            if has_third_round {
                repeat_second_round(&mut steps);
            }
            let end = steps.iter().position(|step| *step == Step::Finish).unwrap();
            let place = |share: f64| (share * end as f64) as usize;
            if let Some((share, later)) = restore {
                steps.insert(end.min(place(share) + later), Step::Restore);
                steps.insert(place(share), Step::BackUp);
            }
            if let Some(share) = restart {
                steps.insert(place(share), Step::Restart);
            }
            steps
        })
        .boxed()
}

/// Lets the last item of the year go into a third round, in which everybody does what they did in the second.
fn repeat_second_round(steps: &mut Vec<Step>) {
    let end = steps.iter().position(|step| *step == Step::Finish).unwrap();
    if let Some(start) = steps[..end].iter().rposition(|step| matches!(step, Step::Again { .. })) {
        let round = steps[start..end].to_vec();
        steps.splice(end..end, round);
    }
}

/// Draws the steps that fit a story's members and rules.
pub(crate) struct Cast<'a> {
    story: &'a Story,
    members: usize,
    has_proxies: bool,
    most_deeds: usize,
}

impl<'a> Cast<'a> {
    pub(crate) fn of(story: &'a Story, most_deeds: usize) -> Self {
        Self { story, members: story.members.len(), has_proxies: story.proxies.is_some(), most_deeds }
    }

    fn year(&self) -> Steps {
        let items = 0..self.story.agenda.len();
        let grants = vec((self.who(), self.who()), 0..=if self.has_proxies { 3 } else { 0 });
        let (story, members) = (self.story.clone(), self.members);
        // Holders usually come and vote, and those whom they represent usually stay away.
        grants
            .prop_flat_map(move |grants| {
                let cast = Cast::of(&story, MOST_DEEDS);
                let granting = grants
                    .iter()
                    .map(|&(who, holder)| hand().prop_map(move |hand| vec![Step::Grant { who, holder, hand }]).boxed());
                let mut parts: Vec<Steps> = granting.collect();
                if story.is_meeting() {
                    parts.extend(items.clone().map(|item| perhaps(0.3, cast.early_voting(item, &grants))));
                    parts.push(just(Step::OpenMeeting));
                    parts.extend((0..members).map(|who| {
                        let comes = if grants.iter().any(|grant| grant.0 == who) { 0.25 } else { 0.85 };
                        perhaps(comes, hand().prop_map(move |hand| vec![Step::Arrive { who, hand }]).boxed())
                    }));
                }
                parts.extend(items.clone().map(|item| cast.item(item, &grants)));
                sequence(parts)
            })
            .boxed()
    }

    pub(crate) fn early_voting(&self, item: usize, grants: &[(Who, Who)]) -> Steps {
        sequence([just(Step::OpenEarly { item }), self.voting(item, grants, 0.4)])
    }

    fn item(&self, item: usize, grants: &[(Who, Who)]) -> Steps {
        let again = select(&[Keep::All, Keep::All, Keep::DropLast, Keep::TopTwo][..])
            .prop_map(move |keep| vec![Step::Again { item, keep }]);
        let second_round = sequence([again.boxed(), self.round(item, grants)]);
        let may_stay_open = |question: &Question| !question.is_motion() && (question.ties_fail || question.majority.is_some());
        let repeats = if may_stay_open(&self.story.agenda[item].questions[0]) { 0.6 } else { 0.15 };
        sequence([self.deeds(item, 1), just(Step::Open { item }), self.round(item, grants), perhaps(repeats, second_round)])
    }

    pub(crate) fn round(&self, item: usize, grants: &[(Who, Who)]) -> Steps {
        sequence([
            self.voting(item, grants, 0.85),
            just(Step::Close { item }),
            self.deeds(item, 1),
            just(Step::Count { item }),
            perhaps(0.2, just(Step::AnnounceOutcome { item })),
            perhaps(0.75, just(Step::Publish { item })),
        ])
    }

    /// Most members vote, in any order, while other things happen.
    fn voting(&self, item: usize, grants: &[(Who, Who)], turnout: f64) -> Steps {
        let on_paper: &[f64] = if self.story.agenda[item].paper.is_some() { &[0.3, 0.3, 0.8, 1.0] } else { &[0.0] };
        let (members, grants, deeds) = (self.members, grants.to_vec(), self.deeds(item, self.most_deeds));
        select(on_paper)
            .prop_flat_map(move |on_paper| {
                let own = (0..members).map(|who| {
                    let ballot = (chance(on_paper), mind()).prop_map(move |(is_on_paper, mind)| {
                        vec![if is_on_paper {
                            Step::HandInPaper { item, who, mind }
                        } else {
                            Step::Cast { item, who, caster: who, mind }
                        }]
                    });
                    perhaps(if grants.iter().any(|grant| grant.0 == who) { 0.3 } else { turnout }, ballot.boxed())
                });
                let held = grants.iter().map(|&(who, caster)| {
                    perhaps(turnout, mind().prop_map(move |mind| vec![Step::Cast { item, who, caster, mind }]).boxed())
                });
                let ballots = own.chain(held).collect::<Vec<_>>().prop_shuffle();
                (ballots, deeds.clone(), vec(0..=members, 16)).prop_map(|(mut ballots, deeds, places)| {
                    // The deeds keep their order.
                    let mut places = places[..deeds.len()].to_vec();
                    places.sort_unstable();
                    for (place, deed) in places.into_iter().zip(deeds).rev() {
                        ballots.insert(place, vec![deed]);
                    }
                    ballots.concat()
                })
            })
            .boxed()
    }

    /// Up to `most` things that may happen at any time, whether they are in order or not.
    fn deeds(&self, item: usize, most: usize) -> Steps {
        let (rules, who) = (&self.story.agenda[item], || self.who());
        let one = |step: BoxedStrategy<Step>| step.prop_map(|step| vec![step]).boxed();
        let forgotten: Vec<_> = (0..self.members).filter(|who| self.story.members[*who].is_forgotten).collect();
        let joins = move |(who, hand, mind)| {
            vec![Step::AddLate { who }, Step::Arrive { who, hand }, Step::Cast { item, who, caster: who, mind }]
        };
        let hands_over = move |(who, holder, hand, mind, revokes)| {
            let steps =
                [Step::Grant { who, holder, hand }, Step::Cast { item, who, caster: holder, mind }, Step::Revoke { who, hand }];
            steps[..2 + usize::from(revokes)].to_vec()
        };
        let moves = move |(who, mind)| vec![Step::ChangeDevice { who }, Step::Cast { item, who, caster: who, mind }];
        let out_of_turn = [
            Step::Open { item },
            Step::OpenEarly { item },
            Step::Close { item },
            Step::Publish { item },
            Step::Again { item, keep: Keep::All },
            Step::Cancel { item },
            Step::CloseMeeting,
            Step::Erase,
        ];
        let (is_meeting, has_paper) = (self.story.is_meeting(), rules.paper.is_some());
        // Holders are drawn from few members, so that they reach their limits.
        let deeds = [
            (true, 4, one((who(), mind()).prop_map(move |(who, mind)| Step::Cast { item, who, caster: who, mind }).boxed())),
            (true, 3, (who(), mind()).prop_map(moves).boxed()),
            (
                true,
                3,
                one(select(rules.questions[0].options.clone()).prop_map(move |option| Step::Withdraw { item, option }).boxed()),
            ),
            (true, 1, one(select(out_of_turn.to_vec()).boxed())),
            (!forgotten.is_empty(), 4, (select([forgotten, vec![0]].concat()), hand(), mind()).prop_map(joins).boxed()),
            (is_meeting, 2, one((who(), hand()).prop_map(|(who, hand)| Step::Arrive { who, hand }).boxed())),
            (is_meeting, 3, one((who(), hand()).prop_map(|(who, hand)| Step::Leave { who, hand }).boxed())),
            (self.has_proxies, 7, (who(), 0..2_usize, hand(), mind(), chance(0.5)).prop_map(hands_over).boxed()),
            (self.has_proxies, 2, one((who(), hand()).prop_map(|(who, hand)| Step::Revoke { who, hand }).boxed())),
            (has_paper, 4, one((who(), mind()).prop_map(move |(who, mind)| Step::HandInPaper { item, who, mind }).boxed())),
            (has_paper, 2, one(who().prop_map(move |who| Step::HandInPaper { item, who, mind: vec![vec![SPOILT]; 2] }).boxed())),
            (has_paper, 1, one(who().prop_map(move |who| Step::Unmark { item, who }).boxed())),
        ];
        let possible = deeds.into_iter().filter(|(is_possible, ..)| *is_possible).map(|(_, weight, deed)| (weight, deed));
        vec(Union::new_weighted(possible.collect()), 0..=most).prop_map(|deeds| deeds.concat()).boxed()
    }

    fn who(&self) -> BoxedStrategy<Who> {
        (0..self.members).boxed()
    }
}

fn hand() -> impl Strategy<Value = Hand> {
    prop_oneof![Just(Hand::Own), Just(Hand::Office)]
}

pub(crate) fn mind() -> BoxedStrategy<Mind> {
    let order = Just([&CANDIDATES[..], &[REOPEN]].concat()).prop_shuffle();
    let answer =
        (order, 2..=5_usize, select(&[FOR, AGAINST][..])).prop_map(|(order, length, side)| [&order[..length], &[side]].concat());
    vec(prop_oneof![9 => answer, 1 => Just(Vec::new())], 2).boxed()
}

fn just(step: Step) -> Steps {
    Just(vec![step]).boxed()
}

fn perhaps(probability: f64, steps: Steps) -> Steps {
    maybe(probability, steps).prop_map(Option::unwrap_or_default).boxed()
}

fn sequence(parts: impl IntoIterator<Item = Steps>) -> Steps {
    parts.into_iter().collect::<Vec<_>>().prop_map(|parts| parts.concat()).boxed()
}
