/** Sent by the script that follows a job. Its answer is then kept for the page's reload, since it may change the session. */
export const progressHeader = 'totem-progress';
