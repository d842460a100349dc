import { de } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { assert } from '#kit/base/result.ts';
import { numberWords } from '../core/number-words.rules.ts';
import type { NominationReason } from '../law/nomination.rules.ts';
import { answerOf, postName, postNumberOf, roundOf } from '../model/nomination-round.rules.ts';
import type { ItemNow, NominationNow, NominationOutcome, VoteNow } from '../model/sitting.rules.ts';

/** What a round, or a single candidacy, came to: what is proclaimed. Counts are integers from 0 to 999. */
export interface NominationResult {
  /** As it was typed, or with its number among several; null when nobody has said it. */
  readonly post: string | Said | null;
  readonly round: number;
  readonly reason: NominationReason;
  /** The name, or null when nobody is elected. */
  readonly elected: string | null;
  /** Null when no vote was cast. */
  readonly majority: number | null;
  /** In the order of the ballot. */
  readonly candidates: readonly { readonly name: string; readonly votes: number }[];
  readonly blank: number;
  readonly spoilt?: number;
  readonly abstain: number;
  readonly notTakingPart: number;
}

/**
 * `masculine` is the French of earlier proclamations, which took the masculine for a name without « Mme ». Only the recount
 * asks for it, to check those.
 */
export type ProseStyle = 'neutral' | 'masculine';

/**
 * Words a round as it is proclaimed and printed: no text fixes a wording, this is the house style of the results of votes
 * (plain letters, counts in words). It agrees with a name typed with « M. » or « Mme »; for any other, it needs no gender.
 */
export function nominationProse(result: NominationResult, style: ProseStyle = 'neutral'): Said {
  return { fr: frenchRound(result, style), en: englishRound(result) };
}

type Posts = Pick<NominationNow, 'post' | 'posts'>;

/**
 * One candidate for each post: no ballot, the appointments take effect when the chair reads them out (L2121-21 CGCT).
 * `names` are in the order of the posts.
 */
export function uncontestedProse(
  posts: Posts,
  names: readonly string[],
  style: ProseStyle = 'neutral',
): Said {
  const [isSingle, left] = [posts.posts === 1, vacancies(posts, names)];
  const en = isSingle
    ? `${listed(names, 'en')}, the only candidacy, is appointed without a ballot, with immediate effect, the president having read it out`
    : `${listed(names, 'en')} ${names.length > 1 ? 'are' : 'is'} appointed without a ballot, with immediate effect, there being one candidate for each post and the president having read out the names`;
  const fr = style === 'masculine' ? masculineUncontested(posts, names) : frenchUncontested(posts, names);
  return { fr: fr + left.fr, en: head(posts.post, 'en') + en + left.en };
}

function frenchUncontested(posts: Posts, names: readonly string[]): string {
  const each = posts.posts === 1 ? '' : ' par poste';
  return `${frenchHead(posts)}nomination ${de(listed(names, 'fr'))} sans scrutin, avec effet immédiat, une seule candidature ayant été déposée${each} et la présidence de séance en ayant donné lecture`;
}

function masculineUncontested({ post, posts }: Posts, names: readonly string[]): string {
  const [first = ''] = names;
  if (posts === 1)
    return `${head(post, 'fr')}${first}, seule candidature, est nommé${feminine(first)} sans scrutin, avec effet immédiat, le président en ayant donné lecture`;
  const [is, agreed] = frenchAgreement(names);
  return `${head(post, 'fr')}${listed(names, 'fr')} ${is} nommé${agreed} sans scrutin, avec effet immédiat, une seule candidature ayant été déposée par poste et le président en ayant donné lecture`;
}

/** The result of an item that fills several posts by ballot. The counts are those of its rounds. */
export function electedProse(posts: Posts, names: readonly string[]): Said {
  const isSeveral = names.length > 1;
  return {
    fr: `${frenchHead(posts)}élection ${de(listed(names, 'fr'))}${isSeveral ? ', dans cet ordre' : ''}${vacancies(posts, names).fr}`,
    en: `${head(posts.post, 'en')}${listed(names, 'en')} ${isSeveral ? 'are elected, in that order' : 'is elected'}${vacancies(posts, names).en}`,
  };
}

/** « Délégué (3 postes) : », since the post is typed in the singular. */
function frenchHead({ post, posts }: Posts): string {
  return head(post !== null && posts > 1 ? `${post} (${posts} postes)` : post, 'fr');
}

function frenchAgreement(names: readonly string[]): readonly [verb: string, ending: string] {
  const e = names.every(isFeminine) ? 'e' : '';
  return names.length > 1 ? ['sont', `${e}s`] : ['est', e];
}

function listed(names: readonly string[], lang: 'fr' | 'en'): string {
  const last = names.at(-1) ?? '';
  return names.length > 1 ? `${names.slice(0, -1).join(', ')} ${lang === 'fr' ? 'et' : 'and'} ${last}` : last;
}

function vacancies({ posts }: Posts, names: readonly string[]): Said {
  const left = posts - names.length;
  if (left <= 0) return { fr: '', en: '' };
  return {
    fr: ` ; ${numberWords(left, 'masculine')} ${left > 1 ? 'postes restent' : 'poste reste'} à pourvoir`,
    en: `; ${left} ${left > 1 ? 'posts remain' : 'post remains'} to be filled`,
  };
}

function frenchRound(result: NominationResult, style: ProseStyle): string {
  const { elected, candidates } = result;
  const first = candidates.find((one) => one.name === elected);
  const others = sorted(candidates.filter((one) => one.name !== elected));
  const votes = (count: number) => (count === 0 ? 'aucune' : numberWords(count, 'feminine'));
  const chosen = (name: string): string =>
    style === 'masculine' || hasCivility(name) ? `${name} est élu${feminine(name)}` : `élection ${de(name)}`;
  const verdict = first
    ? `${chosen(first.name)} au ${ordinal(result.round)} tour, ${frenchReason(result.reason)}, par ${votes(first.votes)} voix`
    : `personne n'est élu au ${ordinal(result.round)} tour, ${frenchNobody(result)}`;
  return [
    head(result.post, 'fr') + verdict,
    ...others.map((one) => `${one.name}, ${votes(one.votes)} voix`),
    ...frenchPapers(result),
  ].join(' ; ');
}

function frenchReason(reason: NominationReason): string {
  if (reason === 'absolute_majority') return 'à la majorité absolue';
  return reason === 'eldest' ? "à égalité de voix, au bénéfice de l'âge" : 'à la majorité relative';
}

function frenchNobody({ majority, round }: NominationResult): string {
  if (majority === null) return "aucun suffrage n'ayant été exprimé";
  if (round >= 3) return 'les candidats en tête ayant autant de voix et le même âge';
  return `la majorité absolue étant de ${numberWords(majority, 'feminine')} voix`;
}

function frenchPapers({ blank, spoilt = 0, abstain, notTakingPart }: NominationResult): string[] {
  const said = (count: number, gender: 'masculine' | 'feminine', one: string, many: string) =>
    count === 0 ? [] : [`${numberWords(count, gender)} ${count > 1 ? many : one}`];
  return [
    ...said(blank, 'masculine', 'vote blanc', 'votes blancs'),
    ...said(spoilt, 'masculine', 'vote nul', 'votes nuls'),
    ...said(abstain, 'feminine', 'abstention', 'abstentions'),
    ...said(
      notTakingPart,
      'masculine',
      'membre ne prenant pas part au vote',
      'membres ne prenant pas part au vote',
    ),
  ];
}

const ordinals = ['', 'premier', 'deuxième', 'troisième', 'quatrième', 'cinquième', 'sixième'];

function ordinal(round: number): string {
  return ordinals[round] ?? `${round}e`;
}

/** Whether the name, as it was typed, tells a gender. « M. » alone is taken for Monsieur. */
export function hasCivility(name: string): boolean {
  return isFeminine(name) || /^(m\.|monsieur)\s/i.test(name);
}

export function isFeminine(name: string): boolean {
  return /^(mme|madame|mlle|mademoiselle)\b/i.test(name);
}

function feminine(name: string): 'e' | '' {
  return isFeminine(name) ? 'e' : '';
}

function head(post: string | Said | null, lang: 'fr' | 'en'): string {
  return post === null
    ? ''
    : `${typeof post === 'string' ? post : post[lang]}${lang === 'fr' ? ' : ' : ': '}`;
}

/** Most votes first; the order of the ballot between equals. */
function sorted(candidates: NominationResult['candidates']): NominationResult['candidates'] {
  return candidates.toSorted((a, b) => b.votes - a.votes);
}

function englishRound(result: NominationResult): string {
  const { elected, round, majority } = result;
  const first = result.candidates.find((one) => one.name === elected);
  const votes = (count: number) => `${count === 0 ? 'no' : count} ${count === 1 ? 'vote' : 'votes'}`;
  const reasons = {
    absolute_majority: 'by absolute majority',
    relative_majority: 'by relative majority',
    eldest: 'as the eldest of those tied',
    another_round: '',
  } as const;
  const nobody =
    majority === null
      ? 'no vote having been cast'
      : round >= 3
        ? 'those in front having as many votes and the same age'
        : `the absolute majority being ${votes(majority)}`;
  const verdict = first
    ? `${first.name} is elected at round ${round}, ${reasons[result.reason]}, with ${votes(first.votes)}`
    : `nobody is elected at round ${round}, ${nobody}`;
  return [
    head(result.post, 'en') + verdict,
    ...sorted(result.candidates.filter((one) => one.name !== elected)).map(
      (one) => `${one.name}, ${votes(one.votes)}`,
    ),
    ...englishPapers(result),
  ].join('; ');
}

function englishPapers({ blank, spoilt = 0, abstain, notTakingPart }: NominationResult): string[] {
  const said = (count: number, one: string, many: string) =>
    count === 0 ? [] : [`${count} ${count > 1 ? many : one}`];
  return [
    ...said(blank, 'blank vote', 'blank votes'),
    ...said(spoilt, 'spoilt vote', 'spoilt votes'),
    ...said(abstain, 'abstention', 'abstentions'),
    ...said(notTakingPart, 'member not taking part', 'members not taking part'),
  ];
}

export interface ProposedRound {
  readonly outcome: NominationOutcome;
  readonly reason: NominationReason;
  readonly prose: Said;
  /** The candidacy elected; null when nobody is. */
  readonly elected: string | null;
}

/**
 * What the president would proclaim of a closed round (L2121-21 CGCT); null before the close, for any other vote, and
 * while a tie waits for dates of birth.
 */
export function proposedRound(
  item: Pick<ItemNow, 'votes' | 'nomination'>,
  vote: VoteNow,
): ProposedRound | null {
  const answer = answerOf(item, vote);
  if (!answer || !vote.count || answer.reason === 'birth_unknown') return null;
  const { counted } = vote.count;
  const elected = vote.candidates.find((one) => one.id === answer.elected) ?? null;
  assert((elected === null) === (answer.elected === null), 'who is elected stood on the ballot');
  return {
    outcome: elected ? 'appointed' : 'not_appointed',
    reason: answer.reason,
    elected: answer.elected,
    prose: nominationProse({
      post: item.nomination && postName(item.nomination, postNumberOf(item, vote)),
      round: roundOf(item, vote),
      reason: answer.reason,
      elected: elected?.name ?? null,
      majority: answer.majority,
      candidates: vote.candidates.map(({ name, votes }) => ({ name, votes: votes ?? 0 })),
      blank: counted.blank,
      spoilt: counted.null,
      abstain: counted.abstain,
      notTakingPart: counted.notTakingPart,
    }),
  };
}
