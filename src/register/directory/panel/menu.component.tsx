import type { VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { factWords } from '#register/actors/company-facts/messages.ts';
import {
  figurePermissions,
  linkPermissions,
  livingPermissions,
  mergePermissions,
} from '#register/actors/core/permissions.ts';
import { mergeActWords } from '#register/actors/duplicates/merge.messages.ts';
import { linkWords, siteWords } from '#register/actors/links/messages.ts';
import { logoWords } from '#register/actors/logos/messages.ts';
import { reviewWords } from '#register/actors/updates/review.messages.ts';
import { withCompanies } from '#register/community/shortlist-links/rules.ts';
import { teamFormPath } from '#register/for-companies/introductions/rules.ts';
import { teamWords } from '#register/for-companies/introductions/team.messages.ts';
import { panelWords } from './messages.ts';
import type { TeamRecord } from './record.component.ts';

/** What the team does less often to an organisation. */
export function RecordMenu({ visit, actor }: { visit: Visit; actor: TeamRecord }): VNode {
  const { lang, viewer } = visit;
  const keepsLinks = may(viewer, linkPermissions, 'link.keep');
  const introduction = withCompanies(teamFormPath, [actor.slug]);
  const isReachable = !actor.isTeamOnly && actor.contacts.some((one) => one.email !== null);
  const actions: readonly [path: string, label: Said, isOffered: boolean][] = [
    ['logo', logoWords.change, true],
    ['faits/gestion', factWords.manage, may(viewer, figurePermissions, 'figure.enter')],
    ['liens', linkWords.keep, keepsLinks],
    ['implantations', siteWords.keep, keepsLinks],
    ['confirmation', reviewWords.confirmShort, may(viewer, livingPermissions, 'actor.confirm')],
    [introduction, teamWords.introduce, actor.isActive && isReachable],
    [`${introduction}&act=refus`, teamWords.preference, actor.isActive],
    ['fusion', mergeActWords.mergeWith, may(viewer, mergePermissions, 'actors.merge')],
    ['archiver', editWords.archive, true],
  ];
  return (
    <details class="record-menu">
      <summary class="button" data-kind="secondary">
        {panelWords.actions[lang]}
      </summary>
      <div class="menu-box">
        {actions.map(
          ([path, label, isOffered]) =>
            isOffered && (
              <a
                key={path}
                href={visit.href(path.startsWith('/') ? path : `/acteurs/${actor.slug}/${path}`)}
                data-destroys={path === 'archiver' ? '' : undefined}
              >
                {label[lang]}
              </a>
            ),
        )}
      </div>
    </details>
  );
}
