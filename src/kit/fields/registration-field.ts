// The fields `country` and `registration`, which follow a form's field `siret` and stand in for it.
import { countryName } from '../base/countries.ts';
import { inLang, type Lang } from '../base/i18n.ts';
import { countriesAbroad, type Registration, registrationFaults } from '../base/registration.ts';
import { ok, refuse } from '../base/result.ts';
import type { Question } from '../forms/questions.tsx';
import { ask } from './ask.ts';
import type { Answers, FormField } from './form-field.ts';
import { registrationWords } from './registration.messages.ts';

export function registrationQuestion(lang: Lang): Question {
  const w = inLang(registrationWords, lang);
  const { compare } = new Intl.Collator(lang);
  const choices = countriesAbroad()
    .map((value) => ({ value, label: countryName(value, lang) }))
    .sort((a, b) => compare(a.label, b.label));
  return {
    kind: 'group',
    name: 'abroad',
    label: w.abroad,
    folded: true,
    questions: [
      { kind: 'picker', name: 'country', label: w.country, choices },
      { kind: 'text', name: 'registration', label: w.registration, hint: w.registrationHint },
    ],
  };
}

/** For the SIRET's `onlyIf`. */
export function lacksRegistration(answers: Answers): boolean {
  return answers('country') === '' && answers('registration') === '';
}

export function registrationField(): FormField<Registration | null> {
  return ask
    .group({ siret: ask.hidden(), country: ask.hidden(), registration: ask.hidden() })
    .resolve<Registration>(({ siret, ...typed }) => {
      const faults = registrationFaults({ siret, ...typed });
      return faults.length > 0 ? refuse(...faults) : ok(typed);
    })
    .askedAs({ parts: { questions: (_, lang) => [registrationQuestion(lang)] } })
    .onlyIf((answers) => !lacksRegistration(answers));
}
