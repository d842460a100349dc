import type { Visit } from '#kit/http/visit.ts';
import { bracketed, capitalised } from '../core/wording.rules.ts';
import type { Sourced } from './profile.rules.ts';

/** A rule of the assembly in a sentence, with its article: « Majorité absolue des suffrages exprimés (L2121-20 CGCT). » */
export function RuleSaid({ visit, rule }: { visit: Pick<Visit, 'lang'>; rule: Sourced }) {
  return (
    <>
      {capitalised(rule.says[visit.lang])}
      {bracketed(rule.article, visit.lang)}.
    </>
  );
}
