import { grantCallPages } from '#funding/overview/call-kind.page.ts';
import { callsWorkspace } from '#intake/calls/workspace.page.ts';
import type { CallKindPages } from '#intake/public.ts';
import type { WorkspaceSource } from '#kit/http/workspace.ts';
import { labelCallPages } from '#label/overview/call-kind.page.ts';
import { nationalCallPages } from '#network/from-office/call-kind.page.ts';
import { placeCallPages } from '#outreach/review/call-kind.page.tsx';

/** The kinds of call, in the order in which pages offer them. */
export const callKinds: readonly CallKindPages[] = [
  grantCallPages,
  labelCallPages,
  placeCallPages,
  nationalCallPages,
];

export const callsMenu: WorkspaceSource = callsWorkspace(callKinds, ['outreach']);
