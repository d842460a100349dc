import type { Target } from '#evidence/public.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { CallIndicator } from '../../model/call-content.rules.ts';
import { directoryIndicators, directoryPrefix } from '../../model/definitions.rules.ts';
import { targetWords as w } from './target.messages.ts';

type Named = Omit<Target, 'value'>;

/** The value that a commitment promises. `saved` is offered even if its call dropped it. */
export function targetField(indicators: readonly CallIndicator[], saved?: Target): FormField<Target | null> {
  const inDirectory = (code: keyof typeof directoryIndicators): Named => ({
    indicator: directoryPrefix + code,
    name: directoryIndicators[code],
  });
  const offered: Named[] = [
    ...indicators.map(
      ({ key, name }): Named => ({
        indicator: key,
        name,
        ...((saved?.indicator !== key || saved.isLocal) && { isLocal: true }),
      }),
    ),
    inDirectory('territory_jobs'),
    inDirectory('territory_companies'),
  ];
  if (saved && !offered.some((one) => one.indicator === saved.indicator)) offered.push(saved);
  const named = ask.one(
    w.indicator,
    offered,
    ({ indicator, name }, lang) => {
      const detail = indicator.startsWith(directoryPrefix)
        ? w.inDirectory
        : indicators.find((one) => one.key === indicator)?.unit;
      return { value: indicator, label: detail?.[lang] ? `${name[lang]} (${detail[lang]})` : name[lang] };
    },
    { prompt: w.none },
  );
  return ask
    .group({
      named: named.optional().named('target_indicator'),
      value: ask.number(w.value, { hint: w.valueHint, min: 0 }).optional().named('target_value'),
    })
    .resolve<Target | null>(
      ({ named, value }) => {
        if (named !== null && value !== null) return ok({ ...named, value });
        if (named === null && value === null) return ok(null);
        return refuse({ field: named === null ? 'named' : 'value', code: 'REQUIRED' });
      },
      (target) => ({ named: target, value: target?.value ?? null }),
    );
}
