// The search's own glossary. A line is one meaning: `French, synonyms = English, synonyms > related English words`.
import { commerce } from './commerce.rules.ts';
import { computing } from './computing.rules.ts';
import { engineering } from './engineering.rules.ts';
import { environment } from './environment.rules.ts';
import { everyday } from './everyday.rules.ts';
import { finance } from './finance.rules.ts';
import { food } from './food.rules.ts';
import { health } from './health.rules.ts';
import { industry } from './industry.rules.ts';
import { transport } from './transport.rules.ts';
import { work } from './work.rules.ts';

export const glossarySubjects: readonly string[] = [
  commerce,
  computing,
  engineering,
  environment,
  everyday,
  finance,
  food,
  health,
  industry,
  transport,
  work,
];
