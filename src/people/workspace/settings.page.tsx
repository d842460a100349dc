import { inLang } from '#kit/base/i18n.ts';
import { areaNames, isOffered } from '#kit/context/areas.ts';
import { splitScope } from '#kit/context/scope.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { WorkspaceMenu } from '#kit/http/workspace.ts';
import { organisationNameIn } from '#kit/ui/organisation-name.ts';
import { page } from '#kit/ui/page.tsx';
import { WaitingCount } from '#kit/ui/shell.tsx';
import { accountWords } from '../account/messages.ts';
import { applicationPath } from './menu.rules.ts';
import { applicationSettings, settingGroups, workspaceWords } from './messages.ts';

const account: WorkspaceMenu['settings'][number] = {
  kind: 'setting',
  path: '/mon-compte',
  label: accountWords.title,
  about: workspaceWords.accountAbout,
  owner: null,
};

/** GET /reglages: every setting that this person's mandates allow, and on request what each is for. */
export function showSettings(visit: Visit): Response {
  const { lang } = visit;
  const all = [account, ...(visit.site.menu?.settings ?? [])];
  const showsAll = !applicationPath(visit.site.menu) || visit.url.searchParams.has('tous');
  const settings = all.filter(
    (one) =>
      showsAll ||
      applicationSettings.test(splitScope(one.path).path) ||
      !isOffered({ areasOff: areaNames }, one),
  );
  const byGroup = Map.groupBy(settings, (one) =>
    settingGroups.find(({ paths }) => paths.test(splitScope(one.path).path)),
  );
  return page(visit, {
    title: inLang(frameWords, lang).settings,
    heading: {},
    body: (
      <>
        <div class="choice">
          <input type="checkbox" id="show-descriptions" />
          <label for="show-descriptions">{workspaceWords.showDescriptions[lang]}</label>
        </div>
        <div class="settings-groups">
          {settingGroups
            .filter((group) => byGroup.has(group))
            .map((group) => (
              <div class="stack" data-gap="small" key={group.title.fr}>
                <h2>{group.title[lang]}</h2>
                <ul class="settings-list">
                  {byGroup.get(group)?.map(({ path, label, about, owner }) => (
                    <li key={path}>
                      <a href={visit.href(path)}>
                        {label[lang]}
                        {owner && ` · ${organisationNameIn(owner, lang)}`}
                        <WaitingCount paths={[path]} />
                      </a>
                      <p>{about[lang]}</p>
                    </li>
                  ))}
                </ul>
              </div>
            ))}
        </div>
        {settings.length < all.length && (
          <p>
            <a href={visit.href('/reglages?tous')}>{workspaceWords.allSettings[lang]}</a>
          </p>
        )}
      </>
    ),
  });
}
