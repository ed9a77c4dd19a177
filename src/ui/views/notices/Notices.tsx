// Shows notifications in their own area. Infos and warnings disappear after a time, infos also on the user's next action. Errors
// and persistent notices stay.
import { CircleAlert, Info, TriangleAlert, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { t } from '../../../translations/translate.ts';
import { announce } from '../../announcer/announce.ts';
import { dismissInfoNotices, dismissNotice } from '../../session/notices.ts';
import { selectNotices } from '../../store/selectors.ts';
import { type Notice, pageStore, usePage } from '../../store/store.ts';
import { Button } from '../../widgets/Button.tsx';
import './notices.css';

/** How long each kind of notice is shown; null means until dismissed. */
const DURATION_MS = { info: 7000, warning: 20_000, error: null } as const;

const ICONS = { info: Info, warning: TriangleAlert, error: CircleAlert } as const;

/** These keys don't dismiss a notice: modifiers, and Tab, which the user needs to reach the notice. */
const QUIET_KEYS = ['Tab', 'Shift', 'Control', 'Alt', 'Meta'];

/** Shows all notices, oldest on top. */
export function Notices() {
  const notices = usePage(selectNotices);
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    const act = (event: Event) => {
      const isQuiet = event instanceof KeyboardEvent && QUIET_KEYS.includes(event.key);
      const { target } = event; // The target is the window for a key event that the page dispatches itself.
      if (!isQuiet && !(target instanceof Node && section.current?.contains(target))) dismissInfoNotices(pageStore);
    };
    // Not on pointerdown: the layout shifts when a notice disappears, so the click would miss its target.
    for (const type of ['click', 'keydown']) addEventListener(type, act, true);
    return () => {
      for (const type of ['click', 'keydown']) removeEventListener(type, act, true);
    };
  }, []);
  return (
    <section ref={section} className="notices" aria-label={t`Notices`}>
      {notices.map((notice) => (
        <NoticeCard key={notice.id} notice={notice} />
      ))}
    </section>
  );
}

/** A notice is drawn again when the layout changes, but is announced once. */
const announced = new WeakSet<Notice>();

function NoticeCard({ notice }: { readonly notice: Notice }) {
  const { id, tone, title, detail, action, isPersistent } = notice;
  useEffect(() => {
    const stay = DURATION_MS[tone];
    if (stay === null || isPersistent) return;
    const timer = setTimeout(() => dismissNotice(pageStore, id), stay);
    return () => clearTimeout(timer);
  }, [id, tone, isPersistent]);
  useEffect(() => {
    if (!announced.has(notice)) for (const text of [notice.title, notice.detail]) announce(text);
    announced.add(notice);
  }, [notice]);
  const Icon = ICONS[tone];
  return (
    <article className="notice">
      <Icon aria-hidden />
      <div className="notice-body">
        <h3>{title}</h3>
        {detail ? <p>{detail}</p> : null}
        {action ? (
          <Button
            className="small"
            onClick={() => {
              action.run();
              dismissNotice(pageStore, id);
            }}
          >
            {action.label}
          </Button>
        ) : null}
      </div>
      <Button className="bare small icon" aria-label={t`Dismiss`} onClick={() => dismissNotice(pageStore, id)}>
        <X aria-hidden />
      </Button>
    </article>
  );
}
