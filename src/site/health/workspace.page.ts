import type { Ctx } from '#kit/context/ctx.ts';
import type { Hosting } from '#kit/context/hosting.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { frameWords } from '#kit/http/messages.ts';
import { type FirstStep, setting, type Task, type WorkspaceSource } from '#kit/http/workspace.ts';
import { ownMailPath } from '#kit/lists/list.ts';
import { heldMailNotice, listPasskeys, passkeysPath } from '#people/public.ts';
import { backupWords } from '../backups/messages.ts';
import { readBackupStatus } from '../backups/queries.ts';
import { backupSettingsPath, healthPath } from '../backups/rules.ts';
import { mayEditSite, sitePermissions } from '../core/permissions.ts';
import { siteState } from '../core/site.queries.ts';
import { siteWords } from '../posts/messages.ts';
import { listPosts } from '../posts/queries.ts';
import { restoreWords } from '../restore/messages.ts';
import { restorePath } from '../restore/rules.ts';
import { healthWords as w } from './messages.ts';
import { backupProblems, serverProblems } from './problems.messages.ts';
import { failingTasks, hasSentMail } from './queries.ts';

const administers = (viewer: Viewer): boolean => may(viewer, sitePermissions, 'settings.edit');

export const healthWorkspace: WorkspaceSource = {
  tools: (viewer) => (administers(viewer) ? [setting(healthPath, backupWords.health, w.about)] : []),
  tasks: async (ctx, viewer) => [...(await tasks(ctx, viewer)), ...(await heldPosts(ctx, viewer))],
  firstSteps,
};

async function tasks(ctx: Ctx, viewer: Viewer): Promise<Task[]> {
  const { hosting } = ctx;
  if (!hosting) return [];
  if (!administers(viewer)) {
    const held = may(viewer, sitePermissions, 'page.edit') && (await heldMailNotice(ctx));
    return held ? [{ path: ownMailPath, label: held, detail: frameWords.mailHeldDetail, due: null }] : [];
  }
  const status = await readBackupStatus(ctx);
  const problems = [
    ...backupProblems(status),
    ...serverProblems(await failingTasks(ctx), hosting.freeBytes()),
  ];
  return [
    ...(status.restore.needsReview ? [{ path: restorePath, label: restoreWords.task, due: null }] : []),
    ...problems.map(({ title }) => ({ path: healthPath, label: title, due: null })),
  ];
}

async function heldPosts(ctx: Ctx, viewer: Viewer): Promise<Task[]> {
  if (!ctx.hosting || !mayEditSite(viewer, 'post.write', await siteState(ctx), ctx.territory)) return [];
  const posts = await listPosts(ctx, { state: 'held' });
  return posts.map(({ path, title }) => ({ path, label: siteWords.heldTask, detail: title, due: null }));
}

/** The whole team is warned of a lock-out. The other steps are the administrator's. */
async function firstSteps(ctx: Ctx, viewer: Viewer): Promise<FirstStep[]> {
  const { hosting } = ctx;
  if (!hosting || hosting.isExample || !may(viewer, sitePermissions, 'page.edit')) return [];
  const signIn = await signInStep(ctx, viewer, hosting);
  const steps: FirstStep[] = signIn ? [{ ...signIn, isFirst: true }] : [];
  if (signIn?.path === passkeysPath && administers(viewer))
    steps.push({ path: `${healthPath}#courriels`, label: w.mailStep, done: false });
  const target = administers(viewer) ? (await readBackupStatus(ctx)).target : null;
  if (target && !hosting.backups?.isPlaceFixed)
    steps.push({ path: backupSettingsPath, label: w.backupStep, done: target.disk === 'other' });
  return steps;
}

async function signInStep(ctx: Ctx, viewer: Viewer, { signIn }: Hosting): Promise<FirstStep | null> {
  if (signIn.byProvider || viewer.personId === null) return null;
  if (!signIn.byMail && signIn.byPasskey) {
    const passkeys = await listPasskeys(ctx, { person_id: viewer.personId });
    return { path: passkeysPath, label: w.passkeyStep, detail: w.lockOut, done: passkeys.length > 0 };
  }
  if (!administers(viewer)) return null;
  const path = `${healthPath}#courriels`;
  if (!signIn.byMail) return { path, label: w.mailStep, detail: w.lockOut, done: false };
  return { path, label: w.testStep, detail: w.testStepDetail, done: await hasSentMail(ctx) };
}
