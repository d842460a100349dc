import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { instructionRefusals } from '../../../core/office.messages.ts';
import type { CandidatureState } from '../../../model/candidature-states.rules.ts';
import { programmeEvents } from '../../../model/candidature-steps.rules.ts';
import { decisionPath, fileOfVisit, suspension } from '../forms.page.ts';
import { decisionWords } from '../messages.ts';

/** What this reader may do about a suspension in this state, if anything. */
export function suspensionEvent(
  { viewer }: Visit,
  state: CandidatureState,
): 'suspended' | 'suspension_lifted' | undefined {
  const events = programmeEvents(viewer, state);
  return (['suspended', 'suspension_lifted'] as const).find((one) => events.includes(one));
}

export function LiftSuspension({ visit, state }: { visit: Visit; state: CandidatureState }): VNode | null {
  if (suspensionEvent(visit, state) !== 'suspension_lifted') return null;
  return (
    <section aria-labelledby="suspension">
      <h2 id="suspension">{decisionWords.lift[visit.lang]}</h2>
      <suspension.Form visit={visit} thing="suspension_lifted" />
    </section>
  );
}

/** GET /decisions/:slug/suspension */
export async function showSuspension(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const { candidature } = await fileOfVisit(visit);
  const event = suspensionEvent(visit, candidature.state);
  return page(visit, {
    title: decisionWords[candidature.state === 'suspended' ? 'lift' : 'suspend'][lang],
    heading: {},
    crumbs: [
      { path: '/decisions', label: decisionWords.title[lang] },
      { path: decisionPath(visit), label: candidature.title[lang] },
    ],
    body: event ? (
      <suspension.Form visit={visit} thing={event} />
    ) : (
      <p>{instructionRefusals.NOT_NOW[lang]}</p>
    ),
  });
}
