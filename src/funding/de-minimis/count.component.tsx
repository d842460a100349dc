import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { worded } from '#kit/http/objection.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Reading } from '../applications/list.component.tsx';
import { countedWith } from '../applications/queries.ts';
import { deMinimisCount, deMinimisOn } from '../calls/ceilings.rules.ts';
import { type Application, isAward } from '../model/application.rules.ts';
import { awaitsSiret, legalUnitOf } from '../model/beneficiary.rules.ts';
import {
  faceValue,
  grantEquivalent,
  hasGrantEquivalent,
  isCounted,
  regimeOf,
} from '../model/de-minimis.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { mayTake, withAnyMandate } from '../model/rights.rules.ts';
import { countWords } from './messages.ts';

/** Its number, after the name under which it received an award if it did. Awards are public. */
export function unitName(unit: string, applications: readonly Application[]): string {
  const number = /^\d{9}$/.test(unit) ? formatSiren(unit) : unit;
  const award = applications.findLast((one) => isAward(one) && legalUnitOf(one) === unit);
  return award ? `${award.beneficiary} (${number})` : number;
}

/** Tells those who oversee an application how its de minimis total is made up, with the article for each part. */
export async function countNotice({
  visit,
  application,
  reader,
}: Omit<Reading, 'pieces'>): Promise<VNode | null> {
  if (reader !== 'overseer' || !isCounted(application)) return null;
  // Without a SIRET, the total is not known.
  if (awaitsSiret(application)) return null;
  const { lang } = visit;
  const w = inLang(countWords, lang);
  const context = actionContextOf(visit);
  const day = application.decision?.day ?? context.today;
  const counted = await countedWith(visit.ctx, application);
  const others = counted.filter(
    (one) => isAward(one) && one.decision.day <= day && one.deMinimisCents !== null,
  );
  const count = deMinimisCount(application, others, day);
  if (!count) return null;
  const face = faceValue(application);
  const equivalent = grantEquivalent(application, face);
  const units = new Set(others.filter((one) => one.isLinked).map(legalUnitOf));
  const linked = { amount: count.linked, text: [...units].map((unit) => unitName(unit, others)).join(', ') };
  const basis = application.deMinimisBasis;
  const sentences = [
    worded(
      countWords.total,
      { ...deMinimisOn(day, regimeOf(application)), amount: count.total + (equivalent ?? face) },
      lang,
    ),
    count.linked > 0n && worded(countWords.linked, linked, lang),
    equivalent === null
      ? hasGrantEquivalent(application.instrument) && w.faceValue
      : worded(countWords.equivalent, { amount: equivalent }, lang),
    basis && worded(countWords.recorded, { day: basis.day, text: basis.reason }, lang),
  ];
  const formPath = `${applicationPath(application.id)}/de-minimis/calcul`;
  const offersForm =
    visit.path !== formPath && withAnyMandate(context, (one) => mayTake(one, application, 'award'));
  return (
    <Notice kind="info" title={w.title} text={sentences.filter(Boolean).join(' ')}>
      {offersForm && (
        <p>
          <a href={visit.href(formPath)}>{w.edit}</a>
        </p>
      )}
    </Notice>
  );
}
