// What is asked about an assembly: its seats, its legal profile and an association's statutes.
import type { Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import { type LegalProfile, seatsMax } from '../assemblies/new-assembly.rules.ts';
import { capitalised } from '../core/wording.rules.ts';
import { statutesSay } from '../law/association.rules.ts';
import { profileWords, ruleWords } from '../law/profile.messages.ts';
import { type ProfileName, profileNames, type Statutes } from '../law/profile.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import type { NamedSource } from '../model/deliberation.rules.ts';
import { namedSourceField, type SourceWords } from '../model/source.component.tsx';
import { memberFormWords } from './messages.ts';

export function seatsField(label: Label, hint?: Label): FormField<number> {
  return ask.integer(label, { hint, min: 1, max: seatsMax }).codes({ default: 'SEATS_INVALID' });
}

/** The document that sets the number of seats. */
export function seatsSourceField(words: SourceWords): FormField<NamedSource> {
  return namedSourceField(words).codes({ TOO_LONG: 'SOURCE_TITLE_REQUIRED' });
}

/** A clause of the statutes. Any other answer leaves it undeclared. */
export function clauseField<Code extends string>(
  label: Label,
  names: Readonly<Record<Code, Label>>,
  prompt: Label | false,
): FormField<Code | null> {
  return ask
    .choice(label, names, { prompt })
    .asText()
    .map(
      (text) => (Object.hasOwn(names, text) ? (text as Code) : null),
      (code) => code ?? '',
    );
}

/** The articles that hold the clauses. */
export function articleField(label: Label, hint: Label): FormField<string> {
  return ask.text(label, { hint, max: 200 }).codes({ default: 'STATUTES_ARTICLE_REQUIRED' });
}

const undeclared: Statutes = { quorum: null, majority: null, castingVote: null, article: '' };

/** Null when the three clauses were left undeclared and no article was typed. */
const statutesField: FormField<Statutes | null> = ask
  .group<Statutes>({
    quorum: clauseField(ruleWords.quorum.title, statutesSay.quorum, profileWords.undeclared).named(
      'statutesQuorum',
    ),
    majority: clauseField(ruleWords.majority.title, statutesSay.majority, profileWords.undeclared).named(
      'statutesMajority',
    ),
    castingVote: clauseField(
      ruleWords.castingVote.title,
      statutesSay.castingVote,
      profileWords.undeclared,
    ).named('statutesCastingVote'),
    article: articleField(profileWords.statutesArticle, profileWords.statutesArticleHint)
      .ifBlank('')
      .named('statutesArticle'),
  })
  .map(
    (statutes) => (Object.values(statutes).some(Boolean) ? statutes : null),
    (statutes) => statutes ?? undeclared,
  );

interface Options {
  /** The number of seats, where it is not asked. */
  readonly seats?: number | undefined;
  /** A correction drops the statutes of what is no longer an association. A creation refuses them. */
  readonly isCorrection?: boolean;
}

export function legalProfileField(
  lang: Lang,
  { seats, isCorrection }: Options = {},
): FormField<LegalProfile> {
  const w = memberFormWords;
  const offers = (
    <ul class="field-hint stack" data-gap="small">
      {profileNames.map((one) => (
        <li key={one}>{profiles[one].offers[lang]}</li>
      ))}
    </ul>
  );
  const field = 'statutesArticle';
  return ask
    .group({
      seats: seats === undefined ? seatsField(w.seats, w.seatsHint) : ask.fixed(seats),
      profile: ask
        .one(w.profile, profileNames, (value) => ({ value, label: profileLabel(value, lang) }))
        .codes({ default: 'PROFILE_REQUIRED' }),
      offers: ask.note(w.profile, offers),
      source: seatsSourceField(w),
      ...ask.section(
        profileWords.statutes,
        { statutes: isCorrection ? statutesField.onlyWith('profile', ['association']) : statutesField },
        { hint: profileWords.statutesHint, when: { name: 'profile', is: ['association'] } },
      ),
    })
    .check(
      ({ profile, statutes }) =>
        statutes && profile !== 'association' && { field, code: 'STATUTES_FOR_ASSOCIATION' },
    )
    .check(({ statutes }) => statutes?.article === '' && { field, code: 'STATUTES_ARTICLE_REQUIRED' })
    .map<LegalProfile>(
      ({ offers: _, ...answers }) => answers,
      (answers) => ({ ...answers, offers: null }),
    );
}

/** The EPCI first: its profile is named after the common law, which says little to who chooses. */
function profileLabel(name: ProfileName, lang: Lang): string {
  const label = name === 'common' ? memberFormWords.common[lang] : profiles[name].name[lang];
  return capitalised(label);
}
