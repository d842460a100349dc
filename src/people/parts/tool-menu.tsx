import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { scopeKindOfMandate } from '#kit/scope.ts';
import type { MandateWorkspace } from '#kit/workspace.ts';
import { roleGroups } from '../role-words.ts';
import { distinctLinks } from '../rules/workspace.ts';

interface Props {
  readonly visit: Visit;
  readonly workspaces: readonly MandateWorkspace[];
}

/** Every tool once, by field of work; each territory and each council has its own list. */
export function ToolMenu({ visit, workspaces }: Props): VNode {
  const links = roleGroups.flatMap(({ title, roles }) =>
    workspaces
      .filter(({ mandate }) => roles.includes(mandate.role))
      .flatMap(({ mandate, tools }) => {
        const heading =
          title[visit.lang] + (scopeKindOfMandate(mandate) ? ` · ${mandate.organisationName}` : '');
        return tools.map((tool) => ({ ...tool, heading }));
      }),
  );
  return (
    <div class="tool-menu">
      {[...Map.groupBy(distinctLinks(links), (link) => link.heading)].map(([heading, tools]) => (
        <div class="panel" key={heading}>
          <h3 class="panel-title">{heading}</h3>
          <ul class="tool-links">
            {tools.map(({ path, label }) => (
              <li key={path + label.fr}>
                <a href={visit.href(path)}>{label[visit.lang]}</a>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}
