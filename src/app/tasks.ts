import { secretBallotsTask } from '#council/votes/tasks.ts';
import { eventRemindersTask } from '#events/reminders/tasks.ts';
import { duesTask } from '#funding/awards/tasks.ts';
import { closingGrantDrafts } from '#funding/public.ts';
import { draftsTask } from '#intake/drafts/tasks.ts';
import { timestampsTask } from '#journal/checkpoints/tasks.ts';
import { type Area, hasArea } from '#kit/context/areas.ts';
import type { Mailer } from '#kit/context/mail.ts';
import { siteMay, siteMaySendUnasked } from '#kit/context/site-mode.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { mailedLists } from '#kit/lists/routes.ts';
import { conflictsTask } from '#label/examination/jury/tasks.ts';
import { deadlinesTask } from '#label/held/deadlines/tasks.ts';
import { planRemindersTask } from '#label/held/project/leads/tasks.ts';
import { closingLabelDrafts } from '#label/public.ts';
import { awardTerritoriesTask } from '#network/awards/tasks.ts';
import { networkTask } from '#network/territory/tasks.ts';
import { closingPlaceDrafts } from '#outreach/public.ts';
import { documentsTask } from '#people/documents/tasks.ts';
import { endingsTask } from '#people/endings/tasks.ts';
import { mailTask } from '#people/outbox/delivery.actions.ts';
import { type ScheduledParts, sendScheduled } from '#people/outbox/mailings/scheduled.page.ts';
import { mailingsTask } from '#people/outbox/mailings/tasks.ts';
import { declaredRetention } from '#people/privacy/expiry.actions.ts';
import { mandatesInForce } from '#people/public.ts';
import { webhooksTask } from '#people/webhooks/tasks.ts';
import { credentialsTask } from '#proof/credentials/tasks.ts';
import { claimContactsTask } from '#register/actors/updates/tasks.ts';
import { followedSearchesTask } from '#register/community/following/tasks.ts';
import { duesRemindersTask, membershipsTask } from '#register/community/memberships/tasks.ts';
import { followUpsTask } from '#register/directory/follow-ups/tasks.ts';
import {
  introductionsTask,
  unansweredIntroductionsTask,
} from '#register/for-companies/introductions/tasks.ts';
import { monthlyMailTask } from '#register/for-companies/monthly-mail/tasks.ts';
import { needsTask } from '#register/for-companies/needs/tasks.ts';
import { discoveryTask } from '#register/imports/discovery/tasks.ts';
import { siteState } from '#site/core/site.queries.ts';
import { healthTasks } from '#site/health/tasks.ts';
import { mailingLookOf } from '#site/news-mail/cards.component.ts';
import { pageViewsTask } from '#site/page-views/tasks.ts';
import { publishDuePosts } from '#site/posts/due.actions.ts';
import { scheduledPostsTask } from '#site/posts/tasks.ts';
import { followedListsTask } from './api/v1/followed-lists.ts';
import { type AppParts, visitWith } from './app.ts';
import { monthlySources } from './company-sources.ts';
import { dataDeclarations } from './data.ts';
import { publicPages } from './public-pages.ts';
import { retentionTasks } from './retention-tasks.ts';
import { mailingSources, routes } from './routes.ts';
import { webhookSources } from './webhook-sources.ts';

export interface TaskParts extends AppParts {
  readonly mailer?: Mailer | null;
  readonly timestampUrl?: string | null;
  /** Set by tests. */
  readonly uploadPause?: () => Promise<void>;
}

/** Gives the task `ctx.areasOff`. It does nothing while its own area, if it has one, is off. */
function withAreas(task: RecurringTask, area?: Area): RecurringTask {
  return {
    ...task,
    run: async (ctx, run) => {
      const { areasOff } = await siteState(ctx);
      if (!area || hasArea({ areasOff }, area)) await task.run({ ...ctx, areasOff }, run);
    },
  };
}

/** For a task that calls another server, or signs, in the site's name. */
function unlessHeld(task: RecurringTask, mayRun = siteMaySendUnasked): RecurringTask {
  return { ...task, run: async (ctx, run) => (await mayRun(ctx)) && task.run(ctx, run) };
}

function scheduledMailings(parts: AppParts): RecurringTask {
  const scheduled: ScheduledParts = {
    lists: mailedLists(routes),
    sources: mailingSources,
    mandatesInForce,
    visitOf: (viewer, lang, address, params) =>
      visitWith(parts, viewer, lang, new Request(new URL(address, parts.publicUrl)), params, parts.demo),
  };
  return withAreas(
    mailingsTask(async (ctx, mailing) => {
      // It may link to a post that is scheduled for the same minute.
      await publishDuePosts(ctx);
      return sendScheduled(scheduled, ctx, mailing);
    }),
  );
}

/** The recurring tasks of an instance. Those that are due together start in this order. */
export function recurringTasks(parts: TaskParts): RecurringTask[] {
  const { mailer, timestampUrl, onlineRegister } = parts;
  const tasks: RecurringTask[] = [
    ...(mailer ? [mailTask(mailer, mailingLookOf), claimContactsTask] : []),
    scheduledMailings(parts),
    // A restore pauses each endpoint, and its owner may resume it.
    unlessHeld(webhooksTask(webhookSources, parts), (ctx) => siteMay(ctx, 'send')),
    followedListsTask,
    ...(onlineRegister ? [unlessHeld(discoveryTask(onlineRegister))] : []),
    deadlinesTask,
    withAreas(planRemindersTask),
    conflictsTask,
    duesTask,
    withAreas(draftsTask([closingGrantDrafts, closingPlaceDrafts, closingLabelDrafts])),
    endingsTask,
    secretBallotsTask,
    membershipsTask,
    withAreas(duesRemindersTask, 'members'),
    introductionsTask,
    unansweredIntroductionsTask(Boolean(parts.smtp || parts.demo)),
    withAreas(monthlyMailTask(monthlySources)),
    followUpsTask,
    needsTask,
    pageViewsTask(publicPages),
    withAreas(eventRemindersTask, 'events'),
    scheduledPostsTask,
    followedSearchesTask,
    unlessHeld(credentialsTask),
    ...(timestampUrl ? [unlessHeld(timestampsTask(timestampUrl))] : []),
    awardTerritoriesTask,
    networkTask(parts),
    documentsTask({ isDemo: Boolean(parts.demo || parts.example) }),
    ...retentionTasks(declaredRetention(parts.data ?? dataDeclarations), parts.uploadPause),
    ...(parts.hosting ? healthTasks(parts.hosting, parts.hostingProblems) : []),
  ];
  return tasks.filter((task) => !task.needsMail || parts.smtp || parts.demo);
}
