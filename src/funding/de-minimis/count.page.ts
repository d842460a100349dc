import type { VNode } from 'preact';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { awardsTo, findApplication } from '../applications/queries.ts';
import { reachedUnits } from '../beneficiaries/linked-units.queries.ts';
import { sirensField } from '../beneficiaries/sirens-field.component.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { selectionWords } from '../core/messages.ts';
import type { Application } from '../model/application.rules.ts';
import { faceValue, grantEquivalent, hasGrantEquivalent, isCounted } from '../model/de-minimis.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import { type BasisValues, recordBasis } from './basis.actions.ts';
import { countNotice, unitName } from './count.component.tsx';
import { deMinimisRefusals, regimeNames, countWords as words } from './messages.ts';

interface Loaded {
  readonly application: Application;
  /** The legal units that are linked to it otherwise than by the manager. */
  readonly units: readonly string[];
  readonly awards: readonly Application[];
  readonly notice: VNode | null;
}

async function load(visit: Visit): Promise<Loaded> {
  const context = actionContextOf(visit);
  const application = found(await findApplication(context, visit.params['id']));
  stopUnlessMayTake(context, application, 'award');
  const reached = (await reachedUnits(visit.ctx, [application])).get(application.id) ?? [];
  const units = reached.filter((unit) => !application.deMinimisBasis?.added.includes(unit));
  const notice = await countNotice({ visit, application, reader: 'overseer' });
  return { application, units, awards: await awardsTo(visit.ctx, ...units), notice };
}

function fieldsOf({ application, units, awards }: Loaded): FormField<BasisValues> {
  const isAsked = hasGrantEquivalent(application.instrument);
  return ask
    .group<BasisValues>({
      regime: ask.choice(words.regime, regimeNames, { hint: words.regimeHint }).optional(),
      counted: ask
        .several(words.counted, units, (unit) => ({ value: unit, label: unitName(unit, awards) }), {
          hint: words.countedHint,
        })
        .or([])
        .askedIf(units.length > 0),
      added: sirensField(words.added),
      face: isAsked ? ask.amount(words.face) : ask.fixed(null),
      equivalent: isAsked
        ? ask.amount(words.equivalentField, { hint: words.equivalentHint, min: 0 }).optional()
        : ask.fixed(null),
      reason: ask.long(words.reason, { hint: words.reasonHint, max: 2000 }),
    })
    .check(
      ({ face, equivalent }) =>
        (equivalent ?? 0n) > (face ?? 0n) && { field: 'equivalent', code: 'OVER_FACE_VALUE' },
    );
}

/** /financements/dossiers/:id/de-minimis/calcul */
export const countForm: ActScreens = fieldScreens({
  load,
  fields: (_: Visit, loaded: Loaded) => fieldsOf(loaded),
  page: ({ lang }, { application, units, notice }) => {
    const basis = application.deMinimisBasis;
    const face = faceValue(application) || application.askedCents;
    return {
      title: words.edit[lang],
      crumbs: [
        ...callCrumbs(lang, application.call),
        { path: applicationPath(application.id), label: application.title },
      ],
      before: notice,
      closed: isCounted(application) ? null : deMinimisRefusals.NOT_DE_MINIMIS[lang],
      saved: {
        regime: basis?.regime,
        counted: units.filter((unit) => !basis?.excluded.includes(unit)),
        added: basis?.added,
        face,
        equivalent: grantEquivalent(application, face),
        reason: basis?.reason,
      },
      button: selectionWords.save[lang],
    };
  },
  act: (visit, { application, units }, sent) => recordBasis(actionContextOf(visit), application, units, sent),
  refusals: deMinimisRefusals,
  next: (_done, _visit, { application }) => applicationPath(application.id),
});
