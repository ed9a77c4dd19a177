// What a lesson leaves out of the picture until it has been introduced.

export type Hidden = 'terms' | 'timers' | 'clients' | 'messages';
