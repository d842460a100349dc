import type { VNode } from 'preact';
import { chainedRows } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import type { Mandate, Role } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { fictitiousSeat, waitingWorkSubject } from '../core/demo.rules.ts';
import { demoWords, suggestions } from './demo.messages.ts';

/** Where to begin, for the roles whose suggestion is not among their tasks. */
const firstPages: Readonly<Partial<Record<Role, string>>> = {
  territory_editor: '/territoire/acteurs',
  auditor: `/financements/dossiers/${exampleId('application/forum')}`,
  administrator: '/mandats/nouveau',
};

/** The example names its first holder of a role after that role. Rehearsals add others. */
export function isFirstHolder(mandateId: string, role: Role): boolean {
  const key = `mandate/${role.replaceAll('_', '-')}`;
  return mandateId === exampleId(key) || mandateId === exampleId(`${key}-1`);
}

function hasCard({ id, role }: Mandate, name: string | null): boolean {
  return role === 'council_member' ? fictitiousSeat(name ?? '') !== null : isFirstHolder(id, role);
}

/** What this person's card on « Entrer comme » suggests. Null unless the example has prepared that work. */
export async function demoAdvice(visit: Visit): Promise<VNode | null> {
  const { acting, name } = visit.viewer;
  if (!visit.site.demo || !acting || !hasCard(acting, name)) return null;
  const loaded = await chainedRows(visit.ctx, { subject: waitingWorkSubject, events: ['example.loaded'] });
  if (loaded.length === 0) return null;
  const w = inLang(demoWords, visit.lang);
  const path = firstPages[acting.role];
  return (
    <Notice kind="info" title={w.toTry} text={suggestions[acting.role][visit.lang]}>
      <p class="row">
        {path && <a href={visit.href(path)}>{w.begin}</a>}
        <a href={visit.href('/entrer-comme')}>{w.otherRole}</a>
      </p>
    </Notice>
  );
}
