import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { capitalised } from '../core/wording.rules.ts';
import { statutesSay } from '../law/association.rules.ts';
import { profileWords, ruleWords } from '../law/profile.messages.ts';
import { type ProfileName, profileNames } from '../law/profile.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import { memberFormWords } from './messages.ts';

export function seatsQuestion(lang: Lang): Question {
  const w = inLang(memberFormWords, lang);
  return { kind: 'number', name: 'seats', label: w.seats, hint: w.seatsHint };
}

/** The legal profile, the document that sets the number of seats, and an association's statutes. */
export function lawQuestions(lang: Lang): Question[] {
  const w = inLang(memberFormWords, lang);
  const choices = profileNames.map((one) => ({ value: one, label: profileLabel(one, lang) }));
  const content = (
    <ul class="field-hint stack" data-gap="small">
      {profileNames.map((one) => (
        <li key={one}>{profiles[one].offers[lang]}</li>
      ))}
    </ul>
  );
  return [
    { kind: 'choice', name: 'profile', label: w.profile, choices },
    { kind: 'note', name: 'offers', label: w.profile, content },
    { kind: 'text', name: 'sourceTitle', label: w.sourceTitle, hint: w.sourceTitleHint },
    { kind: 'url', name: 'sourceUrl', label: w.sourceUrl, optional: true },
    statutesQuestion(lang),
  ];
}

/** What an association declares from its statutes: three clauses, each left undeclared at first, and their articles. */
function statutesQuestion(lang: Lang): Question {
  const w = inLang(profileWords, lang);
  const clause = (name: string, rule: keyof typeof statutesSay): Question => ({
    kind: 'choice',
    name,
    label: ruleWords[rule].title[lang],
    prompt: w.undeclared,
    choices: Object.entries<Said>(statutesSay[rule]).map(([value, says]) => ({ value, label: says[lang] })),
  });
  return {
    kind: 'section',
    name: 'statutes',
    label: w.statutes,
    hint: w.statutesHint,
    when: { name: 'profile', is: ['association'] },
    questions: [
      clause('statutesQuorum', 'quorum'),
      clause('statutesMajority', 'majority'),
      clause('statutesCastingVote', 'castingVote'),
      { kind: 'text', name: 'statutesArticle', label: w.statutesArticle, hint: w.statutesArticleHint },
    ],
  };
}

/** The EPCI first: its profile is named after the common law, which says little to who chooses. */
function profileLabel(name: ProfileName, lang: Lang): string {
  const label = name === 'common' ? memberFormWords.common[lang] : profiles[name].name[lang];
  return capitalised(label);
}
