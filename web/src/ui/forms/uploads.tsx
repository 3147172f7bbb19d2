/** Choosing, uploading and arranging pictures. */
import './uploads.css';

import { type DragEvent, useRef, useState } from 'react';

import { useTexts } from '../../texts/language';
import { Button } from '../button';
import { Icon } from '../icons';
import { Photo } from '../photo';
import { acceptedPictures } from '../photos/decode';
import { preparePhoto } from '../photos/prepare';
import { uploadPicture } from '../photos/upload';
import { ProblemNote, problemText } from '../problem';

interface Upload {
  key: string;
  /** Set when the picture is stored. */
  id?: string;
  /** Address of the prepared file in this browser, until then. */
  preview?: string;
  progress?: number;
}

/** A list of at most `max` pictures. Added files are prepared one after the other, while earlier ones are sent. */
export function useUploads(max: number, stored: string[] = []) {
  const t = useTexts();
  const [list, setList] = useState<Upload[]>(stored.map((id) => ({ key: id, id })));
  const [problems, setProblems] = useState<string[]>([]);
  const latest = useRef(list);
  const preparing = useRef<Promise<unknown>>(Promise.resolve());
  const queue = useRef(Promise.resolve());
  const added = useRef(0);
  const failures = useRef(0);
  const change = (next: Upload[]) => setList((latest.current = next));
  const remove = (key: string) => change(latest.current.filter((one) => one.key !== key));
  const replace = (next: Upload) => change(latest.current.map((one) => (one.key === next.key ? next : one)));

  const isListed = (key: string) => latest.current.some((one) => one.key === key);

  /** Returns undefined for a picture that was removed from the list meanwhile. */
  async function prepare(file: File, key: string) {
    if (!isListed(key)) return undefined;
    const photo = await preparePhoto(file);
    const preview = URL.createObjectURL(photo);
    replace({ key, preview, progress: 0 });
    return { photo, preview };
  }
  async function upload(name: string, key: string, prepared: ReturnType<typeof prepare>) {
    let ready: Awaited<typeof prepared>;
    try {
      ready = await prepared;
      if (!ready || !isListed(key)) return;
      const { photo, preview } = ready;
      const id = await uploadPicture(photo, (progress) => replace({ key, preview, progress }));
      if (latest.current.some((one) => one.id === id)) remove(key);
      else replace({ key, id });
    } catch (error) {
      ++failures.current;
      remove(key);
      setProblems((known) => [...known, `${name}: ${problemText(t, error as Error)}`]);
    } finally {
      if (ready) URL.revokeObjectURL(ready.preview);
    }
  }
  function add(files: File[]) {
    if (files.length === 0) return;
    if (max === 1) change([]);
    const room = max - latest.current.length;
    setProblems(files.length > room ? [t.pictures.tooMany({ max })] : []);
    for (const file of files.slice(0, room)) {
      const key = String(++added.current);
      change([...latest.current, { key }]);
      const prepared = preparing.current.then(() => prepare(file, key));
      preparing.current = prepared.catch(() => {}); // `upload` reports the failure
      queue.current = queue.current.then(() => upload(file.name, key, prepared));
    }
  }
  function move(key: string, to: number) {
    const next = latest.current.filter((one) => one.key !== key);
    next.splice(to, 0, ...latest.current.filter((one) => one.key === key));
    change(next);
  }
  /** Waits for the uploads, and returns the ids in their order; undefined if one failed meanwhile. */
  async function finish(): Promise<string[] | undefined> {
    const before = failures.current;
    while (latest.current.some((one) => !one.id)) await queue.current;
    return failures.current === before ? latest.current.map((one) => one.id!) : undefined;
  }
  return { list, problems, add, remove, move, finish, clear: () => change([]) };
}
type Uploads = ReturnType<typeof useUploads>;

/** Returns the properties of an element on which files can be dropped. */
export function useFileDrop(onFiles: (files: File[]) => void) {
  const [isOver, setOver] = useState(false);
  const handle = (isDropped: boolean) => (event: DragEvent) => {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    setOver(!isDropped);
    if (isDropped) onFiles([...event.dataTransfer.files]);
  };
  return {
    'data-file-over': isOver || undefined,
    onDragOver: handle(false),
    onDrop: handle(true),
    onDragLeave: () => setOver(false),
  };
}

interface FileButtonProps {
  label: string;
  onFiles: (files: File[]) => void;
  multiple?: boolean;
  isIcon?: boolean;
}

export function FileButton({ label, onFiles, multiple, isIcon }: FileButtonProps) {
  return (
    <label className={`button file-button ${isIcon ? 'round' : 'secondary'}`}>
      <Icon name="camera" />
      <span className={isIcon ? 'hidden' : undefined}>{label}</span>
      <input
        className="hidden"
        type="file"
        accept={acceptedPictures}
        multiple={multiple}
        onChange={({ target }) => {
          onFiles([...(target.files ?? [])]);
          target.value = ''; // so that the same file can be chosen again
        }}
      />
    </label>
  );
}

/** The pictures with their progress. They are reordered by dragging, or by buttons. */
export function UploadList({ uploads: { list, problems, move, remove } }: { uploads: Uploads }) {
  const t = useTexts();
  const dragged = useRef<string>(undefined);
  return (
    <>
      <ol className="uploads" hidden={list.length === 0}>
        {list.map(({ key, id, preview, progress }, index) => (
          <li
            key={key}
            draggable
            onDragStart={() => (dragged.current = key)}
            onDragEnd={() => (dragged.current = undefined)}
            onDragOver={(event) => dragged.current && event.preventDefault()}
            onDrop={() => dragged.current && move(dragged.current, index)}
          >
            <span className="picture">
              <Photo id={id} sizes="15rem" alt={t.pictures.nth({ number: index + 1 })}>
                {id ? t.pictures.unavailable : preview && <img className="photo" src={preview} alt="" />}
              </Photo>
            </span>
            {index === 0 && list.length > 1 && <strong>{t.pictures.cover}</strong>}
            {!id && <progress value={progress} aria-label={t.pictures.uploading} />}
            <div>
              {list.length > 1 && (
                <Button
                  kind="round"
                  aria-label={t.pictures.earlier({ number: index + 1 })}
                  onPress={() => move(key, (index + list.length - 1) % list.length)}
                >
                  <Icon name="back" />
                </Button>
              )}
              <Button kind="round" aria-label={t.pictures.remove({ number: index + 1 })} onPress={() => remove(key)}>
                <Icon name="close" />
              </Button>
              {list.length > 1 && (
                <Button
                  kind="round"
                  aria-label={t.pictures.later({ number: index + 1 })}
                  onPress={() => move(key, (index + 1) % list.length)}
                >
                  <Icon name="forward" />
                </Button>
              )}
            </div>
          </li>
        ))}
      </ol>
      {problems.map((text, index) => (
        <ProblemNote key={index}>{text}</ProblemNote>
      ))}
    </>
  );
}

export function PicturesField({ uploads }: { uploads: Uploads }) {
  const t = useTexts();
  return (
    <div className="drop-area" role="group" aria-label={t.pictures.title} {...useFileDrop(uploads.add)}>
      <UploadList uploads={uploads} />
      <FileButton label={t.pictures.add} onFiles={uploads.add} multiple />
      <p className="quiet">{t.pictures.hint}</p>
    </div>
  );
}
