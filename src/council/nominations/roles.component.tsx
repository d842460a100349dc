import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { workspaceWords } from '../assemblies/messages.ts';
import { precedenceWords } from '../members/precedence.messages.ts';
import { nominationWords } from './messages.ts';
import type { RoleToRecord } from './roles.queries.ts';

const forms = {
  president: { path: '/conseil/president', label: workspaceWords.namePresident },
  vice_president: { path: '/conseil/vice-presidents', label: precedenceWords.title },
} as const;

interface Props {
  readonly visit: Visit;
  readonly roles: readonly RoleToRecord[];
}

/** Leads from an election to the form that records the role. */
export function RolesToRecord({ visit, roles }: Props): VNode | null {
  const { lang } = visit;
  if (roles.length === 0) return null;
  return (
    <div class="notice" data-kind="info">
      <p>{nominationWords.rolesTitle[lang]}</p>
      <ul>
        {roles.map(({ role, personId, name, post, isTaken }) => (
          <li key={role + personId}>
            {post ? `${name} (${post})` : name}. {isTaken && `${nominationWords.endFormerRole[lang]} `}
            <a href={visit.href(forms[role].path)}>{forms[role].label[lang]}</a>
          </li>
        ))}
      </ul>
    </div>
  );
}
