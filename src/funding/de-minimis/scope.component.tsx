import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { findUnits, naceClass } from '#sirene/public.ts';
import { type Application, presentName } from '../model/application.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { isCounted } from '../model/de-minimis.rules.ts';
import { scopeWords } from './scope.messages.ts';
import { exclusions, possibleExclusions } from './scope.rules.ts';

/** Warns of the exclusions that these applications may fall under. The others are folded: Totem cannot rule them out. */
export async function scopeNotice(
  { ctx, lang }: Visit,
  applications: readonly Application[],
): Promise<VNode | null> {
  const counted = applications.filter(isCounted);
  if (counted.length === 0) return null;
  const w = inLang(scopeWords, lang);
  const units = await findUnits(ctx, [...new Set(counted.map(legalUnitOf))], 'as shown', 'head only');
  const classes = new Map(units.map((unit) => [unit.siren, naceClass(unit)?.code]));
  const cases = exclusions.map((exclusion) => ({
    exclusion,
    names: counted
      .filter((one) =>
        possibleExclusions(
          one.call,
          one.deMinimisBasis?.regime ? null : (classes.get(legalUnitOf(one)) ?? null),
        ).includes(exclusion),
      )
      .map((one) => presentName(one)),
  }));
  const { likely, others } = Object.groupBy(cases, ({ names }) => (names.length > 0 ? 'likely' : 'others'));
  return (
    <>
      {likely && (
        <Notice kind="warning" title={w.title}>
          {likely.map(({ exclusion, names }) => (
            <p key={exclusion}>
              {w[exclusion]} {exclusion !== 'export' && `${w.activity} ${names.join(', ')}.`}
            </p>
          ))}
        </Notice>
      )}
      {others && (
        <details>
          <summary>{w.others}</summary>
          {others.map(({ exclusion }) => (
            <p key={exclusion}>{w[exclusion]}</p>
          ))}
        </details>
      )}
    </>
  );
}
